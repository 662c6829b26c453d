// A small picture of the camps or peers while there is no run: it is computed, stopped or refused.

import { html, nothing } from 'lit';
import { circle, ring } from '../../ui/participants.js';
import { renderOnChange } from '../../ui/template.js';

/** @import { Store } from '../../store/store.js' */

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  return renderOnChange(
    el,
    store,
    ({ phase, preview, hideTraitors }) => {
      const valid = preview?.valid;
      const bare = phase !== 'ready' && phase !== 'starting' && phase !== 'running';
      if (!valid || !bare) return nothing;
      return (valid.traits.commander ? ring : circle)(valid.n, hideTraitors ? [] : valid.bad);
    },
    ['phase', 'preview', 'hideTraitors'],
  );
}

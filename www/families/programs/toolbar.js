// The toolbar over the stage: the choice of the nodes or of space-time.

import { html, nothing } from 'lit';
import { defineView } from '../../ui/view.js';
import { layoutChoice } from '../../views/stage/layout-choice.js';

/** @type {import('../../store/family.js').FamilyView} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render() {
    const header = store.run()?.trace.header;
    if (!header?.has_messages) return nothing;
    const [usual, other] = header.clients > 0 ? ['spacetime', 'nodes'] : ['nodes', 'spacetime'];
    return html`<div class="stage-tools"></div>${layoutChoice(store, usual, other)}`;
  },
}));

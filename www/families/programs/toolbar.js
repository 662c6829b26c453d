// The toolbar over the stage: the choice of the nodes or of space-time.

import { html, nothing } from 'lit';
import { defineView } from '../../ui/view.js';
import { layoutChoice } from '../../views/stage/layout-choice.js';

/** @type {import('../../store/family.js').FamilyView} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render: () =>
    store.run()?.trace.header.has_messages
      ? html`<div class="stage-tools"></div>${layoutChoice(store, 'nodes', 'spacetime')}`
      : nothing,
}));

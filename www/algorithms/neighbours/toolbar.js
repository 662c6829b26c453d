// Renders the toolbar below a vote among neighbours. It explains what dragging does (see
// targets.js), lets the user choose the value to paint with, and offers to remove a clicked edge.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { button } from '../../ui/buttons.js';
import { withNote } from '../../ui/fault-menus.js';
import { customNames, nodeLabel } from '../../ui/names.js';
import { defineView } from '../../ui/view.js';
import { allowedGestures } from '../../views/stage/targets.js';
import { toggleEdges, valueChoice } from './actions.js';
import { SMALL_VOTE_MAX, isSmallVote, isDrawnAsField } from './stage-choice.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @param {Run} run
 * @param {Commands} commands
 * @param {number[]} ends
 */
function removeButton(run, commands, ends) {
  const [from, to] = ends.map((id) => nodeLabel(customNames(run.trace.header), id));
  const remove = () =>
    commands.editRun((moment) => (moment.run === run ? toggleEdges(moment, ends) : null));
  return button(
    'remove-edge',
    withNote(t('neighbours-remove-edge', { from, to }), 'start'),
    remove,
    'primary',
  );
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }, { commands }) => ({
  reads: ['rules', 'comparison', 'picked', 'brush', 'editPreview', store.run],
  render(state, run) {
    const { brush, editPreview } = state;
    const isEditable = allowedGestures(state).includes('edges');
    if (run?.trace.header.algorithm !== 'neighbours' || !isEditable) return nothing;
    if (editPreview?.clickedEdge) return removeButton(run, commands, editPreview.clickedEdge);
    const hint = t(isSmallVote(run) ? 'neighbours-drag' : 'neighbours-no-drag', {
      max: SMALL_VOTE_MAX,
    });
    if (!isDrawnAsField(run)) return html`<p class="stage-tools drag-hint">${hint}</p>`;
    const choose = (/** @type {number} */ value) =>
      store.dispatch({ type: 'brush', brush: value === brush ? null : value });
    return html`<div class="stage-tools brush">${valueChoice(run, t('field-brush'), brush ?? -1, choose)}</div>`;
  },
}));

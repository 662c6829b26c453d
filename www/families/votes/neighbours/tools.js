// The buttons over a majority among neighbours. They change the first value of the selected node,
// or one of its edges. Each change makes a new scenario, so it has an undo and a link. A field has
// a brush in their place.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { setInputs, toggleEdge } from '../../../store/fault-schedule.js';
import { invitesActions, stepShows } from '../../../store/lesson-state.js';
import { valueNames } from '../../../trace/votes.js';
import { namesIn, nodeName } from '../../../ui/names.js';
import { letterLabel } from '../../../ui/values.js';
import { defineView } from '../../../ui/view.js';
import { createBrush } from '../field/brush.js';
import { hasRoundTable, isField } from '../form.js';

/** @import { EditedRun } from '../../../store/fault-schedule.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Host } from '../../../ui/view.js' */

/**
 * @param {Run} run
 * @param {Target | null} target
 * @returns {number | null} null for a client too
 */
const nodeIn = ({ trace: { header } }, target) =>
  target?.kind === 'node' && target.id < header.n ? target.id : null;

/**
 * @param {Host} host of the toolbar, which is inside the stage
 * @param {(edited: EditedRun) => void} open
 * @returns {(run: Run) => unknown} renders them
 */
function createTools({ el, store, update, signal }, open) {
  /**
   * The first end of an edge, while the reader chooses the other one.
   * @type {{run: Run, node: number} | null}
   */
  let start = null;
  const canvas = () => el.parentElement?.querySelector('canvas');

  /**
   * The stage has selected the other end by now.
   * @param {Event} event
   */
  function finishEdge(event) {
    const key = event instanceof KeyboardEvent ? event.key : 'Enter';
    if (!start || event.target !== canvas() || key !== 'Enter') return;
    const [{ run, node }, { selection, scenario }] = [start, store.state()];
    start = null;
    update();
    const other = nodeIn(run, selection);
    if (other === null || other === node) return;
    store.dispatch({ type: 'select', target: { kind: 'node', id: node } });
    open(toggleEdge(run, scenario, node, other));
  }
  for (const type of ['click', 'keydown'])
    el.parentElement?.addEventListener(type, finishEdge, { signal });

  return (run) => {
    const { selection, scenario } = store.state();
    if (start?.run !== run || !selection) start = null;
    const node = start?.node ?? nodeIn(run, selection);
    if (node === null) return html`<p class="stage-tools quiet">${t('neighbours-select')}</p>`;
    const name = nodeName(namesIn(run.trace.header), node);
    const { header } = run.trace;
    const values = valueNames(header).map(
      (value, i) => html`<button class="layout-choice" data-input=${value}
        aria-pressed=${header.inputs[node] === i}
        @click=${() => header.inputs[node] !== i && open(setInputs(run, scenario, [node], value))}
        >${letterLabel(value)}</button>`,
    );
    const chooseEdge = () => {
      start = start ? null : { run, node };
      update();
      if (start) canvas()?.focus();
    };
    const label = t('neighbours-input', { name });
    return html`<div class="stage-tools">
      <span role="status">${start ? t('neighbours-edge.other', { name }) : label}</span>
      <div class="layouts" role="group" aria-label=${label} ?hidden=${start !== null}>${values}</div>
      <button data-action="edge" @click=${chooseEdge}
        >${t(start ? 'neighbours-edge.cancel' : 'neighbours-edge')}</button></div>`;
  };
}

/** @type {import('../../../store/family.js').FamilyView} */
export const mount = defineView((host, { commands }) => {
  /**
   * The change is at the start, so the run is shown from there.
   * @param {EditedRun} edited
   */
  function open(edited) {
    host.store.dispatch({ type: 'seek', now: 0 });
    commands.openEdited(edited);
  }
  const tools = createTools(host, open);
  const brush = createBrush(host, open);
  return {
    reads: ['phase', 'scenario', 'selection', 'lesson'],
    render(state) {
      const run = host.store.run();
      const hasTools = !state.lesson || stepShows(state, 'actions');
      if (run?.trace.header.algorithm !== 'neighbours' || !hasTools) return nothing;
      // Their row is there before the task is done, so that the nodes do not move then.
      if (state.lesson && !invitesActions(state)) return html`<div class="stage-tools"></div>`;
      if (isField(run)) return brush(run);
      return hasRoundTable(run) ? tools(run) : nothing;
    },
  };
});

// The buttons over a majority among neighbours. They change the first value of the selected node,
// or one of its edges. Each change makes a new scenario, so it has an undo and a link.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { setInput, toggleEdge } from '../../../store/fault-schedule.js';
import { invitesActions } from '../../../store/lesson-state.js';
import { valueNames } from '../../../trace/votes.js';
import { namesIn, nodeName } from '../../../ui/names.js';
import { letterLabel } from '../../../ui/values.js';
import { defineView } from '../../../ui/view.js';
import { hasRoundTable } from './skin.js';

/** @import { Commands } from '../../../store/commands/index.js' */
/** @import { EditedRun } from '../../../store/fault-schedule.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Host } from '../../../ui/view.js' */

/** @param {Run} run @param {Target | null} target @returns {number | null} null for a client too */
const nodeIn = ({ trace: { header } }, target) =>
  target?.kind === 'node' && target.id < header.n ? target.id : null;

/** @param {Host} host of the toolbar, which is inside the stage
 * @param {Pick<Commands, 'openEdited'>} commands @returns {(run: Run) => unknown} renders them */
function createTools({ el, store, update, signal }, commands) {
  /** The first end of an edge, while the reader chooses the other one.
   * @type {{run: Run, node: number} | null} */
  let start = null;
  const canvas = () => el.parentElement?.querySelector('canvas');

  /** The change is at the start, so the run is shown from there. @param {EditedRun} edited */
  function open(edited) {
    store.dispatch({ type: 'seek', now: 0 });
    commands.openEdited(edited);
  }

  /** The stage has selected the other end by now. @param {Event} event */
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
        @click=${() => header.inputs[node] !== i && open(setInput(run, scenario, node, value))}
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
  const tools = createTools(host, commands);
  return {
    reads: ['phase', 'scenario', 'selection', 'lesson'],
    render(state) {
      const run = host.store.run();
      const isAllowed = !state.lesson || invitesActions(state);
      return run?.trace.header.algorithm === 'neighbours' && hasRoundTable(run) && isAllowed
        ? tools(run)
        : nothing;
    },
  };
});

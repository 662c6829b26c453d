// The actions of a node among neighbours: they change its first value, or its edges. Each change
// makes a new scenario, so it has an undo and a link.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { setInputs, toggleEdges } from '../../store/fault-schedule.js';
import { valueNames } from '../../trace/votes.js';
import { letterLabel } from '../../ui/values.js';
import { hasRoundTable } from './form.js';

/** @type {import('../../views/stage/actions.js').GroupAction} */
const EDGES = {
  name: 'edges',
  edit: ({ run, scenario }, nodes) => (nodes.length > 1 ? toggleEdges(run, scenario, nodes) : null),
};

/**
 * A button for each value of a run.
 * @param {import('../../trace/run.js').Run} run
 * @param {string} label
 * @param {number} chosen the number of a value
 * @param {(value: number) => void} choose
 */
export function valueChoice({ trace }, label, chosen, choose) {
  const buttons = valueNames(trace.header).map(
    (name, value) => html`<button class="layout-choice" data-input=${name}
      aria-pressed=${value === chosen} @click=${() => choose(value)}
      >${letterLabel(name)}</button>`,
  );
  return html`<span>${label}</span><div class="layouts" role="group" aria-label=${label}>${buttons}</div>`;
}

/** @type {import('../../store/family.js').Family['actions']} */
export const actions = ({ run, editRun, pickButton }, node) => {
  const { algorithm, inputs, values } = run.trace.header;
  if (algorithm !== 'neighbours') return null;
  const choose = (/** @type {number} */ value) =>
    editRun((newest) =>
      newest.run.trace.header.inputs[node] === value
        ? null
        : setInputs(newest.run, newest.scenario, [node], values[value]),
    );
  return html`${valueChoice(run, t('neighbours-input'), inputs[node], choose)}
    ${hasRoundTable(run) ? pickButton(EDGES, node) : nothing}`;
};

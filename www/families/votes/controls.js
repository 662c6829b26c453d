// The controls above a vote: the nodes, the liars among them, and how the nodes hear each other.

import { t } from '../../i18n/index.js';
import { setting, sizeControls, wholeNumbers } from '../../store/controls.js';
import { choiceControl, labelOf } from '../../ui/fields.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @import { Control } from '../../store/controls.js' */

const NODES_MAX = 36;
const BEN_OR_NODES_MAX = 25;
/** A vote that never ends would go on for a thousand rounds, and not be there at once. */
export const ROUNDS_MAX = 40;
const VALUES_MAX = 8;

/** Starting values that the scenario lists would hide the change. @param {Valid} valid
 * @returns {Control} */
const valuesControl = (valid) => ({
  ...setting(valid, 'values', {
    form: 'stepper',
    label: labelOf(valid, 'values'),
    positions: wholeNumbers(2, VALUES_MAX),
  }),
  change: (values) => ({ values, inputs: null, shares: null }),
});

/** @param {Valid} valid @returns {Control} */
const graphControl = ({ values }) => ({
  name: 'graph',
  form: 'select',
  label: t('control-graph'),
  value: values.edges ? 'edges' : values.graph,
  positions: ['ring', 'grid', 'random', 'complete'],
  textOf: (graph) => t(`control-graph.${graph}`),
  change: (graph) => ({ graph, edges: null }),
});

/** @param {Valid} valid @returns {Control} */
const strategyControl = (valid) => ({
  ...choiceControl(valid, 'strategy', ['same', 'random', 'equivocate', 'split', 'crash', 'silent']),
  label: t('control-strategy'),
  change: (strategy) => ({ strategy, ...(valid.faulty.length === 0 && { t: 1, faulty: null }) }),
});

/** @param {Valid} valid @returns {Control[]} */
function controlsOf(valid) {
  if (valid.algorithm === 'ben-or') {
    return [
      ...sizeControls(valid, { most: BEN_OR_NODES_MAX }),
      strategyControl(valid),
      choiceControl(valid, 'variant', ['byzantine', 'crash']),
      choiceControl(valid, 'coin', ['local', 'common']),
    ];
  }
  if (valid.algorithm === 'majority') {
    return [
      ...sizeControls(valid, { most: NODES_MAX }),
      strategyControl(valid),
      valuesControl(valid),
      choiceControl(valid, 'rule', ['plurality', 'strict', 'two_thirds']),
    ];
  }
  const [nodes, liars] = sizeControls(valid, { most: NODES_MAX });
  const update = choiceControl(valid, 'update', ['in_place', 'sync']);
  return [
    nodes,
    graphControl(valid),
    { ...liars, label: t('control-liars') },
    valuesControl(valid),
    update,
  ];
}

/** @param {Valid} valid @returns {Control[]} */
export function controls(valid) {
  const rounds = Math.min(Number(valid.values.rounds), ROUNDS_MAX);
  return controlsOf(valid).map((control) => ({
    ...control,
    change: (position) => ({ ...control.change(position), rounds }),
  }));
}

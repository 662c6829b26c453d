// Defines the controls above the stage for a vote: the nodes, the liars among them, and how the
// nodes communicate.

import { t } from '../../i18n/index.js';
import {
  graphControl,
  integerStrings,
  NODES_MAX_BY_GRAPH,
  percentText,
  settingControl,
  sizeControls,
} from '../../store/controls.js';
import { choiceControl, strategyDropDown } from '../../ui/setting-fields.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Control } from '../../store/controls.js' */

const NODES_MAX = 36;
/**
 * Beyond `NODES_MAX`, the control for the number of neighbours offers the squares of these numbers:
 * 49, 64, 100 and so on.
 */
const FIELD_SIDES = [7, 8, 10, 12, 16, 24, 32, 48, 64, 80, 100];
/**
 * In a vote where every node hears all others, changing a control also limits the run to this many
 * rounds, because a thousand rounds would be slow to compute.
 */
const ROUNDS_MAX = 40;
/** The same for a dense graph with noise and more than `NODES_MAX` nodes, which uses all its rounds. */
const NOISY_ROUNDS_MAX = 10;
const VALUES_MAX = 8;
const NOISE_CHOICES = ['0', '0.01', '0.02', '0.05', '0.1', '0.15', '0.2', '0.3', '0.5'];
/** The menu of liars omits the strategies that resemble one of these. "All settings" has them. */
const LIAR_STRATEGIES = ['split', 'stubborn', 'flip', 'random', 'silent'];
/**
 * The settings for each position of `samplingControl`.
 * @type {Record<string, Record<string, string>>}
 */
const SAMPLING_PRESETS = {
  all: { own_vote: 'off' },
  'all-own': { own_vote: 'on' },
  voter: { sample: '1', own_vote: 'off' },
  'two-choices': { sample: '2', own_vote: 'on', rule: 'plurality', tie: 'own' },
  'three-majority': { sample: '3', own_vote: 'off', rule: 'plurality', tie: 'random' },
};

/**
 * The control for the number of values to vote on. Changing it clears the setting `inputs`, because
 * otherwise no node would start with an added value. A vote among neighbours keeps `inputs`,
 * because there the user can edit each node's input.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
const valuesControl = (parsed) =>
  settingControl(parsed, 'values', {
    widget: 'stepper',
    choices: integerStrings(2, VALUES_MAX),
    changesFor: (values) => ({
      values,
      shares: null,
      ...(parsed.algorithm !== 'neighbours' && { inputs: null }),
    }),
  });

/**
 * The control for noise. A vote with noise never settles, so the settings that wait for that go.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
const noiseControl = (parsed) =>
  settingControl(parsed, 'noise', {
    widget: 'slider',
    isAdvanced: parsed.values.noise === '0',
    choices: NOISE_CHOICES,
    formatValue: percentText,
    changesFor: (noise) => (noise === '0' ? { noise: null } : { noise, stop: null, stable: null }),
  });

/**
 * The control for whose votes a node counts. If the settings match no preset, it shows a
 * description of them instead.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
function samplingControl({ values }) {
  const choices = Object.keys(SAMPLING_PRESETS);
  // With two values, `tie` need not match a preset, because its three votes cannot be tied.
  const ignoredKey = values.values === '2' && 'tie';
  const fits = (/** @type {string} */ name) =>
    Object.entries({ sample: undefined, ...SAMPLING_PRESETS[name] }).every(
      ([key, value]) => key === ignoredKey || values[key] === value,
    );
  return {
    name: 'asked',
    otherKeys: ['sample', 'own_vote'],
    widget: 'select',
    label: t('control-asked'),
    isMain: 'sample' in values,
    isAdvanced: fits('all'),
    value: choices.find(fits) ?? 'other',
    choices,
    formatValue: (name) => t(`control-asked.${name}`, values),
    changesFor: (name) => ({ sample: null, ...SAMPLING_PRESETS[name] }),
  };
}

/**
 * The control for the faulty nodes' strategy. If no node is faulty yet, choosing a strategy also
 * adds one.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
const strategyControl = (parsed) => ({
  ...strategyDropDown(parsed),
  changesFor: (strategy) => ({
    strategy,
    ...(parsed.faulty.length === 0 && { t: 1, faulty: null }),
  }),
});

/**
 * Adjusts the strategy when the number of liars among neighbours changes. When the first liars are
 * added, the strategy defaults to `split`, which sends different values to different neighbours.
 * Removing the last liar removes the strategy.
 * @type {NonNullable<import('../../store/algorithm-ui.js').Editing['changesWithFaulty']>}
 */
export function changesWithFaulty({ algorithm, faulty, given }, count) {
  if (algorithm !== 'neighbours') return {};
  if (count === 0) return { strategy: null };
  return faulty.length === 0 && !given.includes('strategy') ? { strategy: 'split' } : {};
}

/**
 * Returns the settings to apply when a control or a chart adds the first liars to a vote. The liars
 * are placed at random, because the last nodes of a grid are on its border, where they do less
 * harm.
 * @param {ParsedScenario} parsed
 */
export const firstLiars = (parsed) => ({ ...changesWithFaulty(parsed, 1), faulty: 'random' });

/**
 * Adds a limit on the rounds to changes that would otherwise make a vote with noise too large to run.
 * @param {ParsedScenario} parsed
 * @param {import('../../scenario/text.js').Changes} changes
 */
function withAffordableRounds({ values }, changes) {
  const { noise, graph, n, rounds } = { ...values, ...changes };
  const isDense = (graph === 'complete' || graph === 'random') && Number(n) > NODES_MAX;
  const isTooLong = Number(noise) > 0 && isDense && Number(rounds) > NOISY_ROUNDS_MAX;
  // The user may know better, so a change that adds no cost keeps the rounds.
  const addsCost = ['noise', 'graph'].some((key) => key in changes) || Number(n) > Number(values.n);
  return isTooLong && addsCost ? { ...changes, rounds: NOISY_ROUNDS_MAX } : changes;
}

/**
 * @param {ParsedScenario} parsed
 * @returns {Control[]}
 */
function controlsAmongNeighbours(parsed) {
  const { n, faulty, values } = parsed;
  const [nodes, liars] = sizeControls(parsed, {
    nodesMax: NODES_MAX,
    faultyMax: Math.max(n, NODES_MAX) - 1,
  });
  const nodesMax = (!values.positions && NODES_MAX_BY_GRAPH[values.graph]) || NODES_MAX;
  const squares = FIELD_SIDES.map((side) => side ** 2).filter((square) => square <= nodesMax);
  const sampling = samplingControl(parsed);
  const all = [
    { ...nodes, choices: [...nodes.choices, ...squares.map(String)] },
    graphControl(parsed),
    { ...valuesControl(parsed), isAdvanced: values.values === '2' },
    sampling,
    values.rule === 'plurality' &&
      sampling.value !== 'voter' &&
      choiceControl(parsed, 'tie', ['first', 'own', 'random', 'lowest']),
    choiceControl(parsed, 'update', ['in_place', 'sync', 'random']),
    noiseControl(parsed),
    {
      ...liars,
      otherKeys: ['faulty', 'strategy'],
      isMain: faulty.length > 0,
      changesFor: (/** @type {string} */ count) => ({
        ...liars.changesFor(count),
        ...changesWithFaulty(parsed, +count),
        ...(count !== '0' && faulty.length === 0 && { t: count, ...firstLiars(parsed) }),
      }),
    },
    faulty.length > 0 && { ...strategyControl(parsed), choices: LIAR_STRATEGIES, isMain: true },
  ];
  return all
    .filter((control) => control !== false)
    .map((control) => ({
      ...control,
      changesFor: (choice) => withAffordableRounds(parsed, control.changesFor(choice)),
    }));
}

/**
 * The controls of a vote among all nodes: its size, its strategy and the algorithm's own controls.
 * Changing any of them also caps the `rounds` setting at `ROUNDS_MAX`.
 * @param {ParsedScenario} parsed
 * @param {number} nodesMax
 * @param {Control[]} ownControls
 * @returns {Control[]}
 */
export function controlsAmongAll(parsed, nodesMax, ownControls) {
  const rounds = Math.min(Number(parsed.values.rounds), ROUNDS_MAX);
  return [...sizeControls(parsed, { nodesMax }), strategyControl(parsed), ...ownControls].map(
    (control) => ({
      ...control,
      changesFor: (choice) => ({ ...control.changesFor(choice), rounds }),
    }),
  );
}

/**
 * The controls for a vote among neighbours or among all nodes.
 * @param {ParsedScenario} parsed
 */
export const controls = (parsed) =>
  parsed.algorithm === 'neighbours'
    ? controlsAmongNeighbours(parsed)
    : controlsAmongAll(parsed, NODES_MAX, [
        valuesControl(parsed),
        choiceControl(parsed, 'rule', ['plurality', 'strict', 'two_thirds']),
      ]);

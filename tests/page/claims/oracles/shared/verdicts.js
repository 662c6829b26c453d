// The badges, and the labels of violations in the Story. The core's monitor gives the verdicts. The
// oracles of each algorithm compare its definitions with the events.

import { ticksIn } from '../../record.js';
import { fact, labels, sentence } from '../oracle.js';

/** @import { Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/** For each property, its label, and its label when it is violated. */
const PROPERTIES = {
  agreement: ['Agreement', 'Agreement is violated'],
  validity: ['Validity', 'Validity is violated'],
  termination: ['Termination', 'Termination is violated'],
  convergence: ['Convergence', 'The nodes do not converge'],
  delivery: ['Delivery', 'A payment did not arrive'],
  same_chain: ['Common prefix', 'The chains differ'],
  finality: ['Finality', 'A confirmed block was not final'],
  no_double_spend: ['No double spend', 'A coin was spent twice'],
};

/**
 * If every general observes, the label of `agreement` says that it is about vectors.
 * @type {[string, string[]][]}
 */
const LABELS = [
  ['agreement', ['Agreement on vectors', 'Agreement on vectors is violated']],
  ...Object.entries(PROPERTIES),
];

/** The label of `no_double_spend` if it holds only because the merchant knows no better. */
export const UNSEEN_DOUBLE_SPEND = 'The merchant has seen no double spend';

/**
 * The plainer words with which the Story of some algorithms reports a violation.
 * @type {Record<string, RegExp>}
 */
export const PLAIN_VIOLATIONS = {
  agreement: /lieutenants made different decisions|have different vectors/,
  validity: /did not follow the loyal|one vector misreports/,
  convergence: /still disagree|never agree|hold different versions/,
  no_double_spend: /merchant was cheated/,
};

/** @type {(label: string, column: number) => string | undefined} */
const propertyOf = (label, column) => LABELS.find(([, texts]) => texts[column] === label)?.[0];
const choiceOf = (/** @type {number} */ column) =>
  `{${LABELS.map(([, texts]) => texts[column]).join('|')}}`;

/**
 * A verdict that comes after the last event is shown at that event.
 * @param {RunRecord} run
 * @param {number} tick
 * @param {string} [property]
 * @returns {string}
 */
export const verdictAt = (run, tick, property) =>
  run.verdicts.findLast(
    (one) =>
      one.property === property && one.subject === null && Math.min(one.tick, run.end) <= tick,
  )?.verdict ?? 'open';

/**
 * The properties that have a badge.
 * @param {Moment} moment
 */
export const propertiesIn = ({ passages }) =>
  passages
    .filter(({ view }) => view === 'badge')
    .map(({ text }) => text.split(/:| does not apply| after /)[0])
    .map((label) => propertyOf(label, 0) ?? propertyOf(label, 1));

/**
 * The text that lists the unmet assumptions at the end of a run: that of a violated property's badge,
 * or else the last entry of the Story.
 * @param {Moment} moment
 */
export const assumptionsTextIn = ({ passages, story }) =>
  (passages.find(({ verdict }) => verdict === 'violated') ?? story[story.length - 1]).text;

/**
 * The nodes that would be correct if the run ended at a tick.
 * @type {(run: RunRecord, tick: number) => number[]}
 */
export const correctSoFar = (run, tick) =>
  run.nodes
    .filter((node) => !run.faultyAtStart.includes(node) && !run.isCrashed(tick, node))
    .filter((node) => !run.upTo(tick, 'corrupt').some((one) => one.node === node));

/**
 * Whether the colour of a badge fits its definition. Only a limit or noise may leave it open at the
 * end.
 * @param {Context} context
 * @param {object} definition
 * @param {boolean} definition.holds whether it is true of the run so far
 * @param {boolean} definition.applies whether it demands anything of the run so far
 */
export function fitsVerdict({ run, tick, verdict }, { holds, applies }) {
  if (verdict === 'open')
    return tick < run.end || Boolean(run.report.limit) || Number(run.settings.noise) > 0;
  if (verdict === 'vacuous') return holds && !applies;
  return holds === (verdict === 'held');
}

export const oracles = [
  sentence(
    `${choiceOf(0)}{ after \\d+ blocks?|}{ does not apply|}:`,
    (context, label, after, isVacuous) => {
      const { run, tick, verdict } = context;
      context.property = propertyOf(label, 0);
      const recorded = verdictAt(run, tick, context.property);
      // The oracles of the lottery check when these two get their tick.
      const mayWait = recorded === 'held' && /finality|double/.test(String(context.property));
      const depth = context.property === 'finality' ? run.settings.confirmations : undefined;
      return (
        (verdict === recorded || mayWait) &&
        label.endsWith('vectors') === (run.algorithm === 'om-all' && label.startsWith('Agree')) &&
        after?.match(/\d+/)?.[0] === depth &&
        (isVacuous ? ['vacuous'] : ['held', 'open']).includes(String(verdict))
      );
    },
  ),
  sentence(`${UNSEEN_DOUBLE_SPEND}:`, (context) => {
    context.property = 'no_double_spend';
    return (
      context.verdict === 'held' &&
      verdictAt(context.run, context.tick, context.property) === 'held'
    );
  }),
  sentence(`${choiceOf(1)}[.|:]`, (context, label) => {
    const { run, tick, view, verdict = 'violated' } = context;
    context.property = propertyOf(label, 1);
    // The last entry of the Story repeats earlier violations.
    const ticks = view === 'badge' ? [tick] : run.verdicts.map((one) => Math.min(one.tick, tick));
    return (
      verdict === 'violated' && ticks.some((at) => verdictAt(run, at, context.property) === verdict)
    );
  }),
  sentence(
    'This holds in the current run.',
    ({ run, tick, verdict }) => verdict === 'held' && tick === run.end,
  ),
  sentence('This has held so far.', ({ verdict }) => verdict === 'held'),
  sentence(
    'It is not yet known whether this holds in the current run.',
    ({ verdict }) => verdict === 'open',
  ),
  sentence(
    '[Required|In this run]:',
    ({ verdict }) => verdict === 'violated' || verdict === 'vacuous',
  ),
  ...labels('This requirement does not apply to the current run.'),

  fact('the Story reports every violation at its moment', ({ story }, run, expect) => {
    for (const { property, ms } of run.report.violations) {
      const [, label] = PROPERTIES[/** @type {'validity'} */ (property)];
      // Without a faulty node, neighbours that end on the rarer value get a neutral sentence.
      const entry = story.find(
        ({ text }) =>
          text.includes(label) ||
          PLAIN_VIOLATIONS[property]?.test(text) ||
          (property === 'validity' && /, although /.test(text)),
      );
      expect(entry?.tick, Math.min(ticksIn(ms), run.end), property);
    }
  }),
];

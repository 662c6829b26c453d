// A store that stays at one moment of a run, for tests of views.

import { nothing } from 'lit';
import { UI_LOADERS } from '../../../www/app/algorithms.js';
import { decode } from '../../../www/trace/decode.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { parse, run } from './core.js';
import { markupOf } from './template.js';
import { plainText } from '../../../www/ui/values.js';
import { card } from '../../../www/views/details/view.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { stageFigure } from '../../../www/views/stage/view.js';
import { joinSentences } from '../../../www/ui/events.js';
import { indexTrace } from './trace-index.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @import { Store } from '../../../www/store/store.js' */
/** @import { State } from '../../../www/store/state.js' */
import { badges } from '../../../www/views/verdicts.js';

/** @type {Record<string, Run['ui']>} */
const LOADED = Object.fromEntries(
  await Promise.all(
    Object.entries(UI_LOADERS).map(async ([name, load]) => [name, (await load()).default]),
  ),
);

/** @param {{ algorithm: string, family: string }} subject a scenario, or the header of a run */
export const uiOf = ({ algorithm, family }) => LOADED[algorithm] ?? LOADED[family];

/**
 * @param {Run['trace']} trace
 * @param {object} [report]
 * @returns {Run}
 */
export const runOf = (trace, report = {}) => ({
  trace,
  index: indexTrace(trace),
  report: /** @type {Run['report']} */ (report),
  ui: uiOf(trace.header),
});

/**
 * @param {string} text
 * @returns {Run}
 */
export function load(text) {
  const { buffer, report } = run(text);
  return runOf(decode(buffer), report);
}

/**
 * @param {string} text
 * @param {number} [share] of the run's ticks that are over
 * @param {Partial<State> | ((run: Run) => Partial<State>)} [change] what else is chosen
 * @returns {Store}
 */
export function storeAt(text, share = 0.5, change = {}) {
  const known = load(text);
  const { n, ticks } = known.trace.header;
  const tick = Math.round(ticks * share);
  let state = reduce(INITIAL_STATE, {
    type: 'parsed',
    preview: parse(text),
    ui: known.ui,
    scenario: text,
    notices: [],
  });
  state = reduce({ ...state, phase: 'running' }, { type: 'ready', n, ticks, at: tick });
  state = { ...state, ...(typeof change === 'function' ? change(known) : change) };
  return {
    state: () => state,
    run: () => known,
    dispatch() {},
    setRun() {},
    subscribe: () => () => {},
  };
}

/**
 * The markup of Details.
 * @param {Store} store
 * @param {State['selection']} selection
 */
export const inspect = (store, selection) =>
  markupOf(
    card({ ...store.state(), selection }, store, /** @type {any} */ ({}), nothing, {
      title: '',
      pick() {},
    }),
  );

/**
 * @param {{ text: string, earlierFailure?: string, failure?: string }} entry of a story
 * @returns {string}
 */
export const textOf = ({ text, earlierFailure, failure }) =>
  plainText(joinSentences(earlierFailure, failure, text));

/**
 * The entries of a run's story, as texts.
 * @param {Run} known
 */
export const storyTexts = (known) => known.ui.story(known).map(textOf);

/**
 * The last entry of a run's story.
 * @param {Run} known
 */
export const endingOf = (known) => storyTexts(known).at(-1) ?? '';

/**
 * What the badge of the first violated property says at the end of a run.
 * @param {Run} known
 */
export const violationHelpOf = (known) =>
  badges(known, known.trace.header.ticks).find(({ verdict }) => verdict === 'violated')?.help ?? '';

/**
 * The sentence above the stage at a tick.
 * @param {Run} known
 * @param {number} tick
 * @param {Partial<State>} [change]
 */
export function sentenceAt(known, tick, change) {
  const { ticks } = known.trace.header;
  return textOf(
    currentHeadline({ ...INITIAL_STATE, phase: 'ready', now: tick, ticks, ...change }, known),
  );
}

/**
 * The sentence above the stage.
 * @param {Pick<Store, 'state' | 'run'>} store
 */
export const sentenceIn = (store) => textOf(currentHeadline(store.state(), store.run()));

/**
 * The tick of a moment that a link can name.
 * @param {Run} known
 * @param {string} name
 */
export const momentOf = (known, name) =>
  known.ui.story(known).find(({ momentNames }) => momentNames?.includes(name))?.tick ?? NaN;

/**
 * The reason with which Details begins.
 * @param {Run} run
 * @param {number} now
 * @param {number} node
 */
export function reasonAt(run, now, node) {
  const context = /** @type {any} */ ({ state: { ...INITIAL_STATE, now }, run });
  return plainText(run.ui.details?.node(context, node).reason ?? '');
}

/**
 * The stage with its legend.
 * @param {Store} store
 * @param {import('../../../www/draw/pen.js').Size} size
 */
export const stagePicture = (store, size) =>
  stageFigure(buildScene(/** @type {Run} */ (store.run()), store.state()), size);

// Chooses the form of the execution graph: arrows on a ring of generals, or a matrix of senders and
// receivers. Arrows are the default while they can be read. If a lieutenant is selected, they show
// only the messages that lead to its decision, as in figures 3 and 4 of Lamport, Shostak and Pease.

import { group, max, range } from 'd3-array';
import { memoize, memoizeWeak } from '../../../trace/memoize.js';
import { COMMANDER, hasRelays, isOral } from '../orders.js';
import { executionGraph } from './rounds.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Round } from './rounds.js' */

/**
 * @typedef {{ isMatrix: boolean, focus: number | null }} Form `focus` is the lieutenant to whose
 *   decision the messages are limited
 */

/**
 * The most generals for which arrows are always the default, are the default in a shallow OM(m), and
 * are offered at all.
 */
const ARROW_GENERALS_MAX = { always: 5, shallow: 7, offered: 13 };
/** An arrow has no room for more messages than this. */
const ARROW_MESSAGES_MAX = 5;

/** The largest number of messages that one general sends to another in one round. */
export const largestBundle = memoizeWeak(
  (/** @type {Run} */ run) => max(executionGraph(run).bundles, ({ ids }) => ids.length) ?? 1,
);

/**
 * Whether the user can choose between arrows and the matrix.
 * @param {Run} run
 */
export const hasBothForms = (run) =>
  hasRelays(run) &&
  run.trace.header.n <= ARROW_GENERALS_MAX.offered &&
  largestBundle(run) <= ARROW_MESSAGES_MAX;

/**
 * The selected lieutenant. It stays the focus while one of its messages is selected.
 * @param {Scene} scene
 */
function selectedLieutenant({ run, selection, options }) {
  const node = selection?.kind === 'message' ? Number(options.around) : (selection?.id ?? NaN);
  if (!(node > COMMANDER && node < run.trace.header.n)) return null;
  return selection?.kind === 'node' || messagesLeadingTo(run)(node).has(Number(selection?.id))
    ? node
    : null;
}

/**
 * Returns the form that the user has chosen, or else the default for the run and the selection. An
 * exam question always has all messages and the default form, because its rules rely on that.
 * @param {Scene} scene
 * @returns {Form}
 */
export function formOf(scene) {
  const { run, options, hasAnswers } = scene;
  const { n, settings } = run.trace.header;
  const isSmall = n <= ARROW_GENERALS_MAX.always;
  if (!hasBothForms(run)) return { isMatrix: !isSmall, focus: null };
  const focus = hasAnswers ? selectedLieutenant(scene) : null;
  const isShallow = isOral(run) && Number(settings.m) <= (focus === null ? 1 : 2);
  const isReadable = isSmall || (isShallow && n <= ARROW_GENERALS_MAX.shallow);
  const isChosen = hasAnswers && ['arrows', 'matrix'].includes(options.form ?? '');
  const isMatrix = isChosen ? options.form === 'matrix' : !isReadable;
  return { isMatrix, focus: isMatrix ? null : focus };
}

/**
 * The messages that a lieutenant's decision depends on: those to the lieutenant, and the earlier ones
 * that they pass on.
 * @type {(run: Run) => (node: number) => Set<number>}
 */
const messagesLeadingTo = memoizeWeak(({ trace: { messages }, index }) =>
  memoize((node) => {
    const ids = range(messages.length);
    const byRoute = group(ids, (id) => String([...index.relayPath(id), messages.to[id]]));
    const found = new Set(ids.filter((id) => messages.to[id] === node));
    // The loop also visits the messages that it adds.
    for (const id of found)
      for (const earlier of byRoute.get(String(index.relayPath(id))) ?? []) found.add(earlier);
    return found;
  }),
);

/**
 * Returns the rounds of a run, with only the messages that a focus leaves.
 * @param {Run} run
 * @param {Form['focus']} focus
 * @returns {Round[]}
 */
export function shownRounds(run, focus) {
  const { rounds } = executionGraph(run);
  if (focus === null) return rounds;
  const shown = messagesLeadingTo(run)(focus);
  return rounds.map((round) => ({
    ...round,
    bundles: round.bundles
      .map((bundle) => ({ ...bundle, ids: bundle.ids.filter((id) => shown.has(id)) }))
      .filter(({ ids }) => ids.length > 0),
  }));
}

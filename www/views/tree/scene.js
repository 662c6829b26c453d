// The data for a picture of the report tree, and questions about its nodes.

/** @import { Pick } from '../../store/state.js' */
/** @import { ReportTree } from '../../pkg/types.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { Trace } from '../../trace/decode.js' */

/** @typedef {import('../../i18n/strings.js').Strings['tree']} TreeWords */
/**
 * @typedef {Object} TreeScene
 * @property {Trace} trace
 * @property {Index} index
 * @property {ReportTree} reportTree
 * @property {number} folded      the highest level whose majorities are shown; 0 is the root
 * @property {Pick | null} selection
 * @property {Pick | null} hover
 * @property {boolean} hideTraitors
 * @property {'alone' | 'flat' | null} why  the rule of the decision whose causes are shown
 * @property {string} rule        the name of the folding rule
 * @property {TreeWords} words
 */

/** @typedef {{depth: number, place: number}} Spot */

/** @param {TreeScene} scene @param {Spot} spot @returns {boolean} whether its message is
 * selected */
export function isLookedAt({ reportTree, selection, hover }, { depth, place }) {
  const message = reportTree.levels[depth].message[place];
  return (
    message !== null &&
    [selection, hover].some((pick) => pick?.kind === 'message' && pick.id === message)
  );
}

/** @param {TreeScene} scene @param {Spot} spot @returns {boolean} whether it is drawn as a lie */
export function isSeenLie({ reportTree, index, hideTraitors }, { depth, place }) {
  const message = reportTree.levels[depth].message[place];
  return !hideTraitors && message !== null && index.isLie(message);
}

/** @param {TreeScene} scene @param {Spot} spot @returns {boolean} whether this report alone would
 * change the decision */
export function turns({ reportTree, why }, { depth, place }) {
  return why !== null && reportTree.levels[depth][why][place] === '1';
}

/** Whether a report in this subtree would change the decision. @param {TreeScene} scene
 * @param {Spot} spot */
export function isOnTheWay(scene, spot) {
  const { reportTree, why } = scene;
  if (why === null || !turnsOnAny(scene)) return true;
  return (
    turns(scene, spot) ||
    (why === 'alone' && reportTree.levels[spot.depth].pivotal[spot.place] === '1')
  );
}

/** @param {TreeScene} scene @returns {boolean} whether any single report would change the
 * decision */
function turnsOnAny({ reportTree, why }) {
  if (why === null) return false;
  return reportTree.levels.some(
    (level, depth) =>
      level[why].includes('1') || (why === 'alone' && depth > 0 && level.pivotal.includes('1')),
  );
}

/**
 * The majority of a node's subtree, or nothing if its level is not shown yet.
 * @param {TreeScene} scene @param {Spot} spot
 * @returns {{value: string | null, sure: boolean}}
 */
export function resolvedAt({ reportTree, folded }, { depth, place }) {
  const level = reportTree.levels[depth];
  const leaf = depth === reportTree.levels.length - 1;
  const answer = level.answer[place];
  const shown = answer !== '-' && (leaf || depth >= folded);
  return { value: shown ? answer : null, sure: level.complete[place] === '1' };
}

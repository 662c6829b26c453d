// The branch of the tree of reports that the user has selected. OM(m) is a recursion, so a branch is
// a smaller run: the last general of its path commands those who are not on the path (Lamport,
// Shostak and Pease 1982, section 3, step 2).

import { range } from 'd3-array';
import { t } from '../../i18n/index.js';
import { memoizeLast } from '../../trace/memoize.js';
import { nodePhrase } from '../../ui/names.js';
import { buildScene } from '../../views/stage/scene.js';
import { COMMANDER, hasTree, messagesTo, usesFlatMajority } from './orders.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {object} Branch
 * @property {number[]} path the commander of the whole run, and at least one lieutenant
 * @property {number} commander of the smaller run
 * @property {number} m the depth of the smaller run
 * @property {Set<number>} messageIds those of the smaller run
 */

/**
 * The name of a branch in a link, such as `0-6-1`.
 * @param {number[]} path
 */
export const branchName = (path) => path.join('-');

/** @type {(path: number[], prefix: number[]) => boolean} */
export const beginsWith = (path, prefix) => prefix.every((node, i) => node === path[i]);

/**
 * Whether the user can select branches.
 * @param {Scene} scene
 */
export const hasBranches = (scene) => hasTree(scene) && !usesFlatMajority(scene);

/** @type {(run: Run, name: string) => Branch | null} null if the run has no such branch */
const parseBranch = memoizeLast(({ trace: { header, messages }, index }, name) => {
  const path = name.split('-').map(Number);
  const m = Number(header.settings.m) + 1 - path.length;
  const areGenerals = path.every((node, i) => node < header.n && path.indexOf(node) === i);
  if (!areGenerals || path[0] !== COMMANDER || path.length < 2 || m < 0) return null;
  const ids = range(messages.length).filter((id) => beginsWith(index.relayPath(id), path));
  return { path, commander: path[path.length - 1], m, messageIds: new Set(ids) };
});

/**
 * The branch that the user has selected, or else that of the general whom a lesson's remark names.
 * @param {Scene} scene
 * @returns {Branch | null} null for the whole run
 */
export function selectedBranch(scene) {
  const { run, options, followedNode, storyNode, focus } = scene;
  const remarked = followedNode === null ? null : (storyNode ?? focus?.node);
  const name =
    options.branch ?? (remarked && remarked !== followedNode && branchName([COMMANDER, remarked]));
  return name && hasBranches(scene) ? parseBranch(run, name) : null;
}

/**
 * Names the branch that the user has selected.
 * @param {Run} run
 * @param {import('../../store/state.js').State} state
 */
export function branchText(run, state) {
  const branch = state.stage.branch && selectedBranch(buildScene(run, state));
  if (!branch) return null;
  const node = nodePhrase(run.trace.header, branch.commander);
  return t('stage-branch.headline', { node, m: branch.m });
}

/**
 * The selected branch, if a general's tree has it. Nobody hears what it has passed on itself.
 * @param {Scene} scene
 * @param {number} node
 */
export function branchInTree(scene, node) {
  const branch = selectedBranch(scene);
  return branch?.path.includes(node) ? null : branch;
}

/**
 * A scene in which a general's tree has an open branch, even if the user has selected none: that of
 * the selected message, or else the first traitor's, or else the first.
 * @param {Scene} scene
 * @param {number} node
 * @returns {Scene}
 */
export function withOpenBranch(scene, node) {
  if (branchInTree(scene, node)) return scene;
  const { n, faulty, settings } = scene.trace.header;
  const { selection, index } = scene;
  const relayPath = selection?.kind === 'message' ? index.relayPath(selection.id) : [];
  const first = [...faulty, ...range(n)].find((id) => id !== COMMANDER && id !== node);
  const path = relayPath.length > 1 ? relayPath.slice(0, +settings.m) : [COMMANDER, first ?? node];
  return { ...scene, options: { ...scene.options, branch: branchName(path) } };
}

/**
 * The order on a general's flag: the one that it has received from the commander of a smaller run.
 * At the end of the run there is none, because it would be taken for a decision.
 * @param {Scene} scene
 * @param {Branch} branch
 * @param {number} node
 * @returns {number | undefined} an index into `header.values`
 */
export function orderInBranch(scene, { commander, messageIds }, node) {
  if (scene.now >= scene.trace.header.ticks) return undefined;
  const { from, value } = scene.trace.messages;
  const isOrder = (/** @type {number} */ id) => from[id] === commander && messageIds.has(id);
  return value[messagesTo(scene, scene.now, node).find(isOrder) ?? -1];
}

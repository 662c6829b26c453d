// Works out which branch of the tree of reports the user has selected. OM(m) is recursive, so each
// branch is a smaller run of its own. The last general on the branch's path is the commander of
// that run, and the generals outside the path are the lieutenants (Lamport, Shostak and Pease 1982,
// section 3, step 2). The tree expands the selected branch, and the table on the stage highlights
// its column.

import { range } from 'd3-array';
import { COMMANDER, hasTree, usesFlatMajority } from './orders.js';

/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {object} Branch
 * @property {number[]} path the commander of the whole run, and at least one lieutenant
 * @property {number} commander of the smaller run
 * @property {number} m the depth of the smaller run
 */

/**
 * Returns a branch's name for use in URLs, such as `0-6-1`.
 * @param {number[]} path
 */
export const branchName = (path) => path.join('-');

/** @type {(path: number[], prefix: number[]) => boolean} */
export const beginsWith = (path, prefix) => prefix.every((node, i) => node === path[i]);

/**
 * Whether the user can select branches in the tree of reports.
 * @param {Scene} scene
 */
export const hasBranches = (scene) => hasTree(scene) && !usesFlatMajority(scene);

/** @type {(scene: Scene, name: string) => Branch | null} null if the run has no such branch */
function parseBranch({ trace: { header } }, name) {
  const path = name.split('-').map(Number);
  const m = Number(header.settings.m) + 1 - path.length;
  const areGenerals = path.every((node, i) => node < header.n && path.indexOf(node) === i);
  if (!areGenerals || path[0] !== COMMANDER || path.length < 2 || m < 0) return null;
  return { path, commander: path[path.length - 1], m };
}

/**
 * Returns the branch that the user has selected. If there is none and a lesson's remark names a
 * general, returns that general's branch.
 * @param {Scene} scene
 * @returns {Branch | null} null if no branch is selected
 */
export function selectedBranch(scene) {
  const { options, followedNode, storyNode, remarkedNode, rules } = scene;
  const remarked = rules.isLesson && followedNode !== null && (storyNode ?? remarkedNode);
  const name =
    options.branch ?? (remarked && remarked !== followedNode && branchName([COMMANDER, remarked]));
  return name && hasBranches(scene) ? parseBranch(scene, name) : null;
}

/**
 * Returns the selected branch if it occurs in a general's tree of reports, and otherwise null. A
 * branch is missing if the general is on its path, because an order is never relayed back to a
 * general that has already passed it on.
 * @param {Scene} scene
 * @param {number} node
 */
export function branchInTree(scene, node) {
  const branch = selectedBranch(scene);
  return branch?.path.includes(node) ? null : branch;
}

/**
 * Returns a copy of the scene in which a branch of the general's tree is expanded. If the user has
 * not selected a branch, the selected message's branch is expanded. Failing that, the first
 * traitor's or another lieutenant's is used.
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

// The branch of the tree of reports that the user has selected. OM(m) is a recursion, so a branch is
// a smaller run: the last general of its path commands those who are not on the path (Lamport,
// Shostak and Pease 1982, section 3, step 2). The tree opens that branch, and the table on the stage
// highlights its column.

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

/** @type {(scene: Scene, name: string) => Branch | null} null if the run has no such branch */
function parseBranch({ trace: { header } }, name) {
  const path = name.split('-').map(Number);
  const m = Number(header.settings.m) + 1 - path.length;
  const areGenerals = path.every((node, i) => node < header.n && path.indexOf(node) === i);
  if (!areGenerals || path[0] !== COMMANDER || path.length < 2 || m < 0) return null;
  return { path, commander: path[path.length - 1], m };
}

/**
 * The branch that the user has selected, or else that of the general whom a lesson's remark names.
 * @param {Scene} scene
 * @returns {Branch | null} null for the whole run
 */
export function selectedBranch(scene) {
  const { options, followedNode, storyNode, focus } = scene;
  const remarked = focus && followedNode !== null && (storyNode ?? focus.node);
  const name =
    options.branch ?? (remarked && remarked !== followedNode && branchName([COMMANDER, remarked]));
  return name && hasBranches(scene) ? parseBranch(scene, name) : null;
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

// Implements the user's actions on a node in a vote among neighbours: changing its initial value, its
// edges or its role. Each change produces a new scenario, so it can be undone and shared.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { setInputs } from '../../scenario/inputs.js';
import { changesRemovingLies } from '../../scenario/lies.js';
import { toggleFaulty } from '../../scenario/roles.js';
import { listEdges } from '../../trace/run.js';
import { paramKeysWithRole, withoutParams, withParams } from '../../scenario/text.js';
import { valueNames } from '../../trace/votes.js';
import { button } from '../../ui/buttons.js';
import { editButton } from '../../ui/fault-menus.js';
import { choiceButtons } from '../../ui/setting-fields.js';
import { letterLabel } from '../../ui/values.js';
import { computePositions } from '../../views/stage/dots/arrangements.js';
import { isSmallVote } from './stage-choice.js';

/** @import { EditedRun, RunAtPlayhead } from '../../scenario/edit.js' */

/**
 * Returns the edit that toggles the edges from one node to the other given nodes. The new scenario
 * lists all edges and all node positions, so that no node moves on the stage.
 * @param {Pick<RunAtPlayhead, 'run' | 'scenario'>} moment
 * @param {number[]} nodes the node, followed by the nodes at the other ends of the edges
 * @returns {EditedRun | null} null if no other nodes are given
 */
export function toggleEdges({ run, scenario }, [node, ...peers]) {
  if (peers.length === 0) return null;
  const { header } = run.trace;
  const edges = new Set(listEdges(header).map((ends) => ends.join('-')));
  for (const peer of peers) {
    const edge = `${Math.min(node, peer)}-${Math.max(node, peer)}`;
    if (!edges.delete(edge)) edges.add(edge);
  }
  const graph = edges.size > 0 ? { edges: [...edges] } : { graph: 'random', p: 0 };
  const positions = computePositions(header);
  return {
    text: withParams(withoutParams(scenario, paramKeysWithRole('graph')), { ...graph, positions }),
    edit: { kind: 'edges', node, nodes: peers, tick: 0 },
  };
}

/**
 * Returns the edit that changes a node's initial value to the next one, wrapping around after the
 * last.
 * @param {Pick<RunAtPlayhead, 'run' | 'scenario'>} moment
 * @param {number} node
 */
export function nextInput({ run, scenario }, node) {
  const { inputs, values } = run.trace.header;
  return setInputs(run, scenario, [node], values[(inputs[node] + 1) % values.length]);
}

/**
 * The edits that clicking a node makes when a lesson allows only one kind of move. Each key is the
 * setting that the move changes.
 * @type {Record<string, (moment: RunAtPlayhead, node: number) => EditedRun>}
 */
export const NODE_MOVES = {
  inputs: nextInput,
  faulty(moment, node) {
    const { text, edit } = toggleFaulty(moment, node);
    // The author's strategy stays, also while there is no liar.
    return { text: withParams(text, { strategy: moment.parsed.values.strategy }), edit };
  },
};

/**
 * Returns the edit that makes an honest node stubborn for the whole run. All faulty nodes share one
 * strategy, so any others become stubborn too, and lose the lies that the user chose for them.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 * @returns {EditedRun | null} null if the node is faulty already
 */
function makeStubborn(moment, node) {
  const { run, parsed, now } = moment;
  if (run.index.faults.isFaulty(now, node)) return null;
  const { schedule: kept } = areLiarsStubborn(moment) ? {} : changesRemovingLies(parsed);
  const schedule = parsed.schedule.filter(
    ({ text }) => !Array.isArray(kept) || kept.includes(text),
  );
  const { text, edit } = toggleFaulty({ ...moment, parsed: { ...parsed, schedule } }, node);
  return { text: withParams(text, { strategy: 'stubborn' }), edit };
}

/** @param {RunAtPlayhead} moment */
const areLiarsStubborn = ({ parsed }) => parsed.values.strategy === 'stubborn';

/**
 * Offers to make an honest node stubborn. If the liars are stubborn already, that replaces the button
 * "Make it a liar", which could only add another stubborn node.
 * @type {NonNullable<import('../../store/algorithm-ui.js').Editing['roleButtons']>}
 */
export function roleButtons(menu, node, usual) {
  const { run, parsed, now, editRun } = menu;
  if (parsed.algorithm !== 'neighbours') return usual;
  const isHonest = !run.index.faults.isFaulty(now, node);
  const hasOtherLiars =
    parsed.faulty.length > 0 || parsed.schedule.some(({ kind }) => kind === 'corrupt');
  const stubborn = editButton(
    'stubborn',
    t('neighbours-stubborn'),
    hasOtherLiars && !areLiarsStubborn(menu) ? 'all-liars' : 'start',
    () => editRun((moment) => makeStubborn(moment, node)),
    t('neighbours-stubborn.tooltip'),
  );
  return html`${isHonest && areLiarsStubborn(menu) ? nothing : usual}${isHonest ? stubborn : nothing}`;
}

/** @type {import('../../views/stage/actions.js').GroupAction} */
const TOGGLE_EDGES_ACTION = { name: 'edges', edit: toggleEdges };

/**
 * Renders a button for each value of a run.
 * @param {import('../../trace/run.js').Run} run
 * @param {string} label
 * @param {number} selectedValue the code of the selected value, or -1
 * @param {(value: number) => void} choose
 */
export function valueChoice({ trace }, label, selectedValue, choose) {
  const names = valueNames(trace.header);
  const pick = (/** @type {string} */ name) => choose(names.indexOf(name));
  return html`<span>${label}</span>${choiceButtons(label, names, names[selectedValue], letterLabel, pick)}`;
}

/** @type {import('../../store/algorithm-ui.js').Editing['actions']} */
export const actions = ({ run, editRun, pickButton, onlyKey }, node) => {
  const { algorithm, inputs, values } = run.trace.header;
  if (algorithm !== 'neighbours') return null;
  if (onlyKey === 'edges') return pickButton(TOGGLE_EDGES_ACTION, node);
  if (onlyKey)
    return button('move', t(`neighbours-move.${onlyKey}`), () =>
      editRun((moment) => NODE_MOVES[onlyKey](moment, node)),
    );
  const choose = (/** @type {number} */ value) =>
    editRun((newest) =>
      newest.run.trace.header.inputs[node] === value
        ? null
        : setInputs(newest.run, newest.scenario, [node], values[value]),
    );
  return html`${valueChoice(run, t('neighbours-input'), inputs[node], choose)}
    ${isSmallVote(run) ? pickButton(TOGGLE_EDGES_ACTION, node) : nothing}`;
};

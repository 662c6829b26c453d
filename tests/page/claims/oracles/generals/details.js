// Details of a general: the reason for its decision, its inbox or its tree, and the table of all.

import {
  areCounts,
  areNodes,
  colourOf,
  cornersOf,
  countOf,
  fact,
  labels,
  letterOf,
  sentence,
  take,
} from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { falsehoodOf, stopsOf } from '../shared/stage.js';
import { messagesAt } from './chains.js';
import {
  allObserve,
  arrivalsAt,
  beginsWith,
  COMMANDER,
  decisionOf,
  defaultOf,
  depthOf,
  flagOf,
  hasNames,
  isFlat,
  queueOf,
  reportsOf,
} from './votes.js';

/** @import { Mark } from '../../observe.js' */
/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */
/** @typedef {Context & { node: number } & ReturnType<typeof reportsOf>} General */

/**
 * A sentence about the general of a card or an inbox.
 * @param {string} pattern
 * @param {(general: General, ...values: any[]) => unknown} isTrue
 */
export const aboutGeneral = (pattern, isTrue) =>
  sentence(pattern, (context, ...values) => {
    const { run, tick, node } = context;
    return (
      node !== undefined && isTrue({ ...context, node, ...reportsOf(run, tick, node) }, ...values)
    );
  });

/** @param {General} general */
const decision = ({ run, tick, node }) => decisionOf(run, tick, node);

/**
 * The senders of some of the messages that have reached a general by its decision. If every general
 * observes, Details names them from their arrival on.
 * @type {(general: General, fits: (message: Message) => boolean) => number[]}
 */
function sendersOf({ run, node, tick: now }, fits) {
  const tick = allObserve(run)
    ? now
    : Number(run.all('decide').find((event) => event.node === node)?.tick);
  const messages = arrivalsAt(run, tick, node).map(({ message }) => run.messages[message]);
  return messages.filter(fits).map(({ from }) => from);
}

const reason = [
  aboutGeneral(
    'As the commander, it chooses the order itself: {value}.',
    ({ run, tick, node }, value) => node === COMMANDER && value === flagOf(run, tick, node),
  ),
  aboutGeneral(
    'The commander is a traitor, so it has no real order and can send whatever it likes.',
    ({ run, tick, node }) => node === COMMANDER && run.isByzantine(tick, node),
  ),
  aboutMessage('The commander has sent different orders.', ({ orders }) => orders === 'different'),
  aboutGeneral('It has received {order}.', ({ order }, value) => order === value),
  aboutGeneral('It has not decided.', (general) => !decision(general)),
  aboutGeneral(
    'So far, {number} message[ has|s have] reached it in time.',
    ({ run, tick, node }, count) => arrivalsAt(run, tick, node).length === count,
  ),
  aboutGeneral(
    'Nothing arrived in time from {nodes}, so [the|each] missing message counts as {value}.',
    ({ run, silences }, nodes, value) =>
      !isFlat(run) &&
      value === defaultOf(run) &&
      areNodes(
        nodes,
        silences.filter(({ round }) => round === 1 || depthOf(run) === 1).map(({ peer }) => peer),
      ),
  ),
  aboutGeneral('Each report is one vote.', ({ run }) => isFlat(run)),
  aboutGeneral(
    'It counts {number} for attack and {number} for retreat.',
    ({ tally }, ...said) => String(tally) === String(said),
  ),
  aboutGeneral('It counts {counts}.', ({ votes }, counts) => areCounts(counts, votes)),
  aboutGeneral(
    'No value has more than half of the votes, so the result is {value}.',
    (general, value) =>
      general.isTie && value === defaultOf(general.run) && value === decision(general),
  ),
  aboutGeneral(
    'A tie counts as retreat.',
    (general) => general.tally[0] === general.tally[1] && decision(general) === 'r',
  ),
  aboutGeneral(
    'In a tie, it follows the order it received.',
    (general) =>
      general.tally[0] === general.tally[1] &&
      general.run.settings.tie === 'first' &&
      decision(general) === general.order,
  ),
  aboutGeneral('So it decides {decision}.', (general, value) => decision(general) === value),
  aboutGeneral('{nodes} [has|have] lied to it.', (general, nodes) =>
    areNodes(
      nodes,
      sendersOf(general, ({ isLie }) => isLie),
    ),
  ),
  aboutGeneral(
    'What it received from {nodes} was changed or forged in transit.',
    (general, nodes) =>
      areNodes(
        nodes,
        sendersOf(general, (one) => falsehoodOf(one) === ', changed'),
      ),
  ),
  aboutGeneral(
    'As a traitor, it does not have to [act on this, and it may tell the others something different|follow the algorithm and may lie to the other generals].',
    ({ run, tick, node }) => run.isByzantine(tick, node),
  ),
  aboutGeneral(
    '[Waiting for its messenger: {number} message[s|]|{number} message[s|] waiting for its messenger[,|]]',
    ({ run, tick, node }, count, described) => queueOf(run, tick, node) === (count ?? described),
  ),

  aboutGeneral('decided: {value}[,|]', (general, value) => decision(general) === value),
  aboutGeneral(
    'order: {value}[,|]',
    ({ run, tick, node }, value) => flagOf(run, tick, node) === value,
  ),
  aboutGeneral('has no order[,|]', ({ run, tick, node }) => !flagOf(run, tick, node)),
  aboutMessage(
    'Path {(?:the commander|General \\d+)(?: General \\d+)+}',
    (message, _, text) =>
      String(text.replace('commander', COMMANDER).match(/\d+/g)) === String(stopsOf(message)),
  ),
  aboutMessage(
    'It did not arrive before the time limit.',
    ({ outcome, ended }, { tick }) => outcome === 'cut' && ended <= tick,
  ),
];

/** @type {(run: RunRecord, tick: number, nodes: number[]) => string} */
const heardBy = (run, tick, nodes) => {
  const values = nodes.flatMap((node) => arrivalsAt(run, tick, node)).map(({ value }) => value);
  return `${countOf('a', values)},${countOf('r', values)}`;
};

const table = [
  ...labels('All generals General | Heard attack / retreat | If every message counts | With OM(m)'),
  sentence(
    '{number}{ traitor|} | {number} / {number} | {[AR—]} | {[AR—]}',
    ({ run, tick }, node, traitor, a, r, ...letters) => {
      const { flatDecision, majorityOn } = reportsOf(run, tick, node);
      const expected = decisionOf(run, tick, node)
        ? [flatDecision, majorityOn([COMMANDER])]
        : ['—', '—'];
      return (
        Boolean(traitor) === run.isByzantine(tick, node) &&
        heardBy(run, tick, [node]) === `${a},${r}` &&
        String(letters).toLowerCase() === String(expected)
      );
    },
  ),
  sentence(
    'Total | {number} / {number}',
    ({ run, tick }, ...said) => heardBy(run, tick, run.nodes) === String(said),
  ),
];

/**
 * Whether the next row of an inbox is the next message that has reached its general, and the inbox
 * has a row for each such message.
 * @type {(context: Context, from: number, remark: string, fits: (message: Message) => boolean) => boolean}
 */
export function isNextInInbox(context, from, remark, fits) {
  const { run, tick, node = -1, text, view, position = 0 } = context;
  const all = messagesAt(run, tick, node, 'arrive', 'late', 'reject');
  const message = all[position];
  context.position = position + 1;
  return (
    view === 'inbox' &&
    all.length === text.split(': ').length - 1 &&
    message.from === from &&
    fits(message) &&
    remark ===
      { arrive: '', late: ' too late', reject: ' rejected' }[
        message.isLate ? 'late' : message.outcome
      ]
  );
}

const inbox = [
  ...labels('Inbox'),
  sentence('{node}: {value}{ a lie|}{ rejected| too late|}', (context, from, value, lie, remark) =>
    isNextInInbox(
      context,
      from,
      remark,
      (message) =>
        message.value === value && Boolean(lie) === (!remark && falsehoodOf(message) === ', a lie'),
    ),
  ),
  ...labels(
    'Each leaf is a message. Each inner circle shows the majority of the circles to its right.',
    'Each circle is a message, labelled with its sender’s number. Every message counts as one vote.',
  ),
  sentence(
    'Each branch holds the reports of what one general said. Its majority counts as one vote.',
    ({ run }) => !isFlat(run),
  ),
  aboutGeneral(
    'The last [round is|{number} rounds are] counted, but not drawn.',
    ({ run }, count = 1) => count <= depthOf(run),
  ),
];

/**
 * The circles of a tree from top to bottom, each as its value and its texts.
 * @param {RunRecord} run
 * @param {ReturnType<typeof reportsOf>} reports
 * @param {number} levels how many are drawn
 * @returns {string[]}
 */
function circlesOf(run, reports, levels, path = [COMMANDER]) {
  const { relaysOf, eventOn, valueOn, votesOn, majorityOn } = reports;
  const sender = path.length === 1 ? 'C' : String(path.at(-1));
  const own = `${isFlat(run) ? (eventOn(path)?.value ?? '?') : valueOn(path)} ${sender}`;
  const relays = path.length < levels ? relaysOf(path) : [];
  const below = relays.flatMap((id) => circlesOf(run, reports, levels, [...path, id]));
  if (isFlat(run) || relaysOf(path).length === 0) return [own, ...below];
  const [a, r] = ['a', 'r'].map((value) => countOf(value, votesOn(path)));
  const majority = [
    majorityOn(path),
    path.length > 1 || levels === 1 ? sender : [],
    majorityOn(path) === '?' || hasNames(run) ? [] : `${a} : ${r}`,
  ];
  return [majority.flat().join(' '), ...(relays.length > 0 ? [own] : []), ...below];
}

/**
 * The same for a tree in which only the path to a branch is expanded.
 * @param {RunRecord} run
 * @param {ReturnType<typeof reportsOf>} reports
 * @param {number[]} branch
 * @returns {string[]}
 */
function circlesAlong(run, reports, branch, path = [COMMANDER]) {
  const { relaysOf, valueOn, votesOn, majorityOn } = reports;
  const sender = path.length === 1 ? 'C' : path.at(-1);
  const source = `from ${path.slice(branch.length - 1).join(' via ')}`;
  const own = `${valueOn(path)} ${beginsWith(path, branch) ? source : sender}`;
  if (relaysOf(path).length === 0) return [own];
  if (!beginsWith(branch, path)) return [`${majorityOn(path)} ${sender}`];
  const majority = [
    majorityOn(path),
    path.length > 1 ? sender : [],
    majorityOn(path) === '?' || hasNames(run)
      ? []
      : ['a', 'r'].map((one) => countOf(one, votesOn(path))).join(' : '),
    `OM(${depthOf(run) - (path.length - 1)})`,
  ];
  const below = relaysOf(path).flatMap((id) => circlesAlong(run, reports, branch, [...path, id]));
  return [majority.flat().join(' '), own, ...below];
}

const tree = fact(
  'the tree shows the reports so far, and each majority once it is certain',
  (moment, run, expect) => {
    const { pictures, selection, tick, branch } = moment;
    if (!pictures.tree) return;
    for (const name of take(pictures.tree, /^flag-text$/)) {
      const circle = pictures.tree[pictures.tree.indexOf(name) - 1];
      expect(name.text, letterOf(run, colourOf(circle)), 'the name in a circle');
    }
    const marks = take(pictures.tree, /^(sure\.|empty-disc|twig|count|legend|run-name)/);
    /** @type {string[]} */
    const circles = [];
    for (const mark of marks) {
      if (mark.text) circles[circles.length - 1] += ` ${mark.text}`;
      else circles.push(colourOf(mark) ?? '?');
    }
    const levels = new Set(
      marks.filter(({ style }) => /sure|disc/.test(style)).map(({ x }) => Math.round(x)),
    ).size;
    const node = selection?.kind === 'node' ? selection.id : 1;
    const reports = reportsOf(run, tick, node);
    if (!branch || branch.includes(node))
      return expect(circles.join(' / '), circlesOf(run, reports, levels).join(' / '));
    expect(circles.join(' / '), circlesAlong(run, reports, branch).join(' / '));
    const [corner, opposite] = take(pictures.tree, /^smaller-run$/).flatMap(cornersOf);
    const tinted = marks
      .filter(({ text }) => !text)
      .flatMap(({ x, y }, i) => (x > corner.x && y > corner.y && y < opposite.y ? circles[i] : []));
    expect(tinted, circlesAlong(run, reports, branch, branch), 'the tint');
  },
);

export const oracles = [...reason, ...table, ...inbox, tree];

// The space-time diagram: an arrow for each message, and marks for values and decisions.

import { colourOf, fact, isTime, letterOf, sentence, take } from '../oracle.js';
import { isFalse, stopsOf } from './stage.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */

/** The letters that a picture has for values. */
const LETTER = /^[A-HRT?]$/;

/**
 * The position of each lifeline, from the numbers above them. Narrow lanes have only some numbers.
 * @param {Mark[]} marks
 * @returns {(x: number) => number} the node at a position; between two lifelines, a fraction
 */
export function lanesIn(marks) {
  const heads = marks.filter(({ data, text }) => 'node' in data && text === String(data.node));
  const [first, last] = [heads[0], heads[heads.length - 1]];
  const lane = (last.x - first.x) / (last.data.node - first.data.node) || Infinity;
  return (x) => first.data.node + (x - first.x) / lane;
}

/**
 * @param {string} name
 * @param {(marks: Mark[], moment: Moment, run: RunRecord, expect: import('../oracle.js').Expect) => void} check
 */
const inDiagram = (name, check) =>
  fact(`space-time: ${name}`, (moment, run, expect) => {
    if (moment.pictures.spacetime) check(moment.pictures.spacetime, moment, run, expect);
  });

/** The exported figure has a time axis, which runs downward or to the right. */
export const timeAxis = fact(
  'space-time: the axis has the times of the arrows',
  ({ figure }, run, expect) => {
    const labels = figure.filter(({ style }) => style === 'axis-text');
    if (labels.length === 0) return;
    expect(
      new Set(labels.map(({ text }) => text)).size,
      labels.length,
      'the number of distinct labels',
    );
    expect(
      figure.some(({ text }) => text?.includes('not to scale')),
      true,
      'the note on the scale',
    );
    const arrows = figure.filter(
      ({ style, data }) => style.startsWith('ride') && 'message' in data,
    );
    for (const label of labels) {
      const { text = '' } = label;
      const [from, to] = figure[figure.indexOf(label) - 1].points;
      const along = from.x === to.x ? 'x' : 'y';
      const time = parseFloat(text.replaceAll(',', '')) * (text.endsWith('ms') ? 1e3 : 1e6);
      for (const { data, points } of arrows) {
        // A message that is cut off while it waits for its messenger is marked at that moment.
        const message = run.messages[data.message];
        const departed = Math.min(message.departed, message.ended);
        if (isTime(text, departed)) continue;
        expect(
          Math.sign(points[0][along] - from[along]),
          Math.sign(departed - time),
          `message ${data.message} beside ${text}`,
        );
      }
    }
  },
);

export const oracles = [
  timeAxis,
  inDiagram('a lifeline is dotted while its node is down', (marks, { tick }, run, expect) => {
    const nodeAt = lanesIn(marks);
    const playhead = marks.find(({ style }) => style === 'playhead')?.y ?? NaN;
    for (const { style, x, points } of take(marks, /^(lifeline|link-closed)$/)) {
      const node = Math.abs(Math.round(nodeAt(x)));
      if (points[0].y <= playhead && playhead < points[1].y)
        expect(style === 'link-closed', run.isDown(tick, node), `the lifeline of node ${node}`);
    }
  }),
  inDiagram('an arrow leads from sender to receiver, with its value', (marks, _, run, expect) => {
    const nodeAt = lanesIn(marks);
    for (const mark of take(marks, /^ride/)) {
      const message = run.messages[mark.data.message];
      const { id, from, to, value, outcome } = message;
      const [start, end] = mark.points.map(({ x }) => nodeAt(x));
      const hasCross = marks.some(
        ({ style, data }) => style === 'undelivered' && data.message === id,
      );
      expect(colourOf(mark), value ?? 'u', `the colour of message ${id}`);
      expect(mark.style.startsWith('ride-lie'), isFalse(message), `the dashes of message ${id}`);
      expect(Math.abs(start - from) < 0.5, true, `the start of message ${id}`);
      expect(Math.sign(end - start), Math.sign(to - from), `the direction of message ${id}`);
      expect(Math.abs(end - start) < Math.abs(to - from) + 0.3, true, `the end of message ${id}`);
      if (outcome !== 'cut')
        expect(
          hasCross,
          message.isLate || !['arrive', 'handle', 'send', 'depart'].includes(outcome),
          `the cross of message ${id}`,
        );
    }
    for (const mark of take(marks, /^(filled ride|dot)/, ({ data }) => 'message' in data))
      expect(colourOf(mark), run.messages[mark.data.message].value ?? 'u', 'the tip of an arrow');
  }),
  inDiagram('a dotted line is a withheld message', (marks, _, run, expect) => {
    for (const { data } of take(marks, /^silence$/))
      expect(run.messages[data.message].outcome, 'withhold');
  }),
  inDiagram('a mark on a lifeline is an event of its node', (marks, { tick }, run, expect) => {
    const nodeAt = lanesIn(marks);
    const KINDS = { decided: 'decide', dot: 'hold', coin: 'toss' };
    for (const mark of take(marks, /^(decided|dot|coin)\./, ({ data }) => !('message' in data))) {
      const kind = KINDS[/** @type {'dot'} */ (mark.style.split('.')[0])];
      const node = Math.round(nodeAt(mark.x)) + 0;
      const isPast = mark.opacity === 1;
      const exists = run
        .all(kind)
        .some(
          (one) => one.node === node && one.value === colourOf(mark) && one.tick <= tick === isPast,
        );
      expect(exists, true, `${mark.style} of node ${node}`);
      const letter = marks[marks.indexOf(mark) + 1];
      const { text = '' } = letter ?? {};
      // In a narrow lane, the name of a value is shortened.
      const start = text.replace(/…$/, '');
      const isName =
        start && run.valueNames.some((name) => name.startsWith(start)) && !('node' in letter.data);
      if (kind !== 'decide' || !(LETTER.test(text) || isName)) continue;
      letter.isTaken = true;
      expect(
        start,
        letterOf(run, colourOf(mark)).slice(0, start === text ? undefined : start.length),
      );
    }
  }),
  inDiagram('a node has its number, its value and its mask', (marks, { tick }, run, expect) => {
    for (const { text, data } of take(marks, /^(node-text|count)/, ({ data }) => 'node' in data))
      expect(
        text,
        data.node < run.nodes.length || /\d/.test(String(text)) ? String(data.node) : 'client',
      );
    for (const mark of take(marks, /^node(-held\.|$)/)) {
      const { node } = mark.data;
      const [decision, held] = ['decide', 'hold'].map(
        (kind) => run.upTo(tick, kind).findLast((event) => event.node === node)?.value,
      );
      const isByzantine = run.isByzantine(tick, node);
      const hasMask = marks.some(({ style, data }) => style === 'mask' && data.node === node);
      expect(hasMask, isByzantine, `the mask of node ${node}`);
      expect(colourOf(mark), isByzantine ? undefined : (decision ?? held), `node ${node}`);
    }
  }),
  inDiagram('a cross on a lifeline is a crash', (marks, _, run, expect) => {
    const nodeAt = lanesIn(marks);
    for (const { x } of take(marks, /^crashed$/))
      expect(
        run.all('crash').some(({ node }) => node === Math.round(nodeAt(x))),
        true,
      );
  }),
  inDiagram('a label describes a message of the selection', (marks, { selection }, run, expect) => {
    const selected = run.messages.filter(({ id, from, to }) =>
      (selection?.kind === 'message' ? [id] : [from, to]).includes(Number(selection?.id)),
    );
    for (const { text, style } of take(marks, /^label-(strong|lie)$/)) {
      const texts = selected
        .filter((message) => isFalse(message) === (style === 'label-lie'))
        .flatMap((message) => labelsOf(run, message));
      expect(texts.includes(String(text)), true, `“${text}”`);
    }
  }),
  inDiagram('the playhead has its time', (marks, { tick }, _, expect) => {
    for (const { text = '' } of take(marks, /^now-text$/)) expect(isTime(text, tick), true, text);
  }),
  inDiagram('the caption counts the arrows', (marks, _, run, expect) => {
    const [caption] = take(marks, /^caption-middle$/, ({ text = '' }) => text.includes('shown'));
    if (!caption) return;
    expect(caption.text?.endsWith('Time is not to scale.'), true, caption.text);
    const counts = String(caption.text).replaceAll(',', '').match(/\d+/g)?.map(Number);
    const arrows = marks.filter(({ style }) => style.startsWith('ride'));
    expect(counts, [
      arrows.length,
      run.messages.filter(({ departed }) => departed < Infinity).length,
    ]);
  }),
  sentence(
    'About {number} message[s|], [too many to draw. Zoom in to see arrows|not drawn: there are too many nodes].',
    ({ run }, count) => count <= run.all('send').length,
  ),
];

/**
 * The labels that are true of a message.
 * @param {RunRecord} run
 * @param {import('../../record.js').Message} message
 */
function labelsOf(run, message) {
  const [value, held] = [message.value, message.held].map((one) =>
    one ? letterOf(run, one) : undefined,
  );
  const failure = {
    lose: 'lost',
    cut: 'too late',
    refuse: 'ignored',
    miss: 'missed: receiver offline',
    reject: 'invalid',
  }[message.isLate ? 'cut' : message.outcome];
  const path = stopsOf(message).join(' › ');
  const content = value ? `${path}: ${value}` : path;
  return [
    value,
    ...(message.isLate ? [] : [content]),
    `${content}, ${failure}`,
    ...(value === held ? [] : [`${path}: should say ${held}, says ${value}`]),
  ];
}

// The stage of OM(m): camps and generals, and the riders and arrows of the ring. follow.js checks
// what replaces the ring in a large army.

import { colourOf, fact, labels, letterOf, sentence, take } from '../oracle.js';
import { falsehoodOf, isFalse, onStage } from '../shared/stage.js';
import { isSigned, tagsOf } from './chains.js';
import {
  allObserve,
  COMMANDER,
  decisionOf,
  flagOf,
  hasNames,
  isCommander,
  queueOf,
  reportsOf,
  valuesOf,
} from './votes.js';
import { wordsFor } from './wordings.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { Message, RunRecord } from '../../record.js' */
/** @typedef {{ x: number, y: number }} Point */

/** @type {(one: Point, other: Point) => number} */
const distance = (one, other) => Math.hypot(one.x - other.x, one.y - other.y);

/**
 * @param {Point[]} points
 * @param {Point} at
 * @returns {number} the index of the nearest point
 */
export function nearest(points, at) {
  const distances = points.map((point) => distance(point, at));
  return distances.indexOf(Math.min(...distances));
}

/** @param {Message} message */
export const isInTime = ({ outcome, isLate }) => outcome === 'arrive' && !isLate;

/**
 * The style of the arrow that stands for some messages that have ended.
 * @param {Message[]} messages
 */
export function arrowStyleOf(messages) {
  const values = new Set(messages.filter(isInTime).map(({ value }) => value));
  if (messages.some(({ outcome }) => outcome === 'reject')) return 'lie-strong';
  if (values.size === 0) return 'silence';
  if (messages.some(isFalse)) return 'lie-strong';
  return `trail.${values.size > 1 ? 'u' : [...values][0]}`;
}

/**
 * The values that some marks show by their colours and letters, which should all be the same.
 * @type {(run: RunRecord, marks: Mark[]) => string}
 */
function valueIn(run, marks) {
  const valueOf = (/** @type {Mark} */ mark) =>
    mark.text
      ? (valuesOf(run).find((value) => letterOf(run, value) === mark.text) ?? `“${mark.text}”`)
      : colourOf(mark);
  return String([...new Set(marks.map(valueOf))]);
}

/**
 * All texts of a moment.
 * @param {Moment} moment
 */
export function textsIn({ story, passages, pictures, toggles, hints, spokenTable }) {
  const marks = Object.values(pictures).flat();
  return new Set([
    ...[...story, ...passages, ...marks, ...toggles, ...(spokenTable?.rows.flat() ?? [])].map(
      ({ text = '' }) => text,
    ),
    ...toggles.map(({ subject }) => subject),
    ...Object.values(hints),
  ]);
}

export const oracles = [
  onStage(
    'a loyal camp flies its order or its decision, and a traitor has a mask',
    ({ pictures, tick }, run, expect) => {
      for (const node of run.nodes) {
        const own = pictures.stage.filter(({ data }) => data.node === node);
        const isTraitor = run.isByzantine(tick, node);
        const has = (/** @type {string} */ wanted) => own.some(({ style }) => style === wanted);
        const isPerson = own.some(({ data }) => data.person);
        const isOutline = isPerson && run.isCrashed(tick, node);
        expect(
          isPerson,
          pictures.stage.some(({ data }) => data.person),
          `general ${node}`,
        );
        expect(has('figure-outline.u'), isOutline, `the outline of general ${node}`);
        expect(has('byzantine-ring'), isTraitor && !isPerson, `the ring of general ${node}`);
        if (isPerson) {
          expect(has('mask'), isTraitor && !isOutline, `the mask of general ${node}`);
          const coat = isOutline ? '' : isTraitor ? 'red' : 'u';
          expect(valueIn(run, take(own, /^coat\./)), coat, `the coat of general ${node}`);
          take(own, /./, ({ data }) => 'person' in data);
        }
        expect(has('crown'), isCommander(run, node) && !isOutline, `the crown of general ${node}`);
        expect(own[0].opacity < 1, run.isDown(tick, node), `faded general ${node}`);
        expect(
          valueIn(run, take(own, /^(flag\.|flag-text|dot\.)/)),
          (!isTraitor && flagOf(run, tick, node)) || '',
          `the flag of general ${node}`,
        );
      }
    },
  ),
  fact(
    'a small camp has a solid mask if it is a traitor, and a selected loyal general has a plus',
    ({ pictures, tick, selection }, run, expect) => {
      const masks = pictures.stage.filter(({ data }) => data.target?.startsWith('mask'));
      const hasPeople = pictures.stage.some(({ data }) => data.person);
      for (const node of masks.length > 0 ? run.nodes : []) {
        const opacity = masks.find(
          ({ data, style }) => data.target === `mask-${node}` && style === 'mask',
        )?.opacity;
        const isSelected = selection?.kind === 'node' && selection.id === node;
        const mask = run.isByzantine(tick, node) ? 'solid' : isSelected ? 'faint' : undefined;
        expect(
          opacity && (opacity === 1 ? 'solid' : 'faint'),
          hasPeople ? undefined : mask,
          `general ${node}`,
        );
        const plus = take(
          pictures.stage,
          /^(role|hint)$/,
          ({ data }) => data.target === `mask-${node}`,
        );
        expect(plus.length > 0, isSelected && !run.isByzantine(tick, node), `the plus of ${node}`);
      }
    },
  ),
  fact('a filled tag has an order that a traitor sent', ({ pictures }, run, expect) => {
    for (const mark of take(pictures.stage, /^plate/, ({ data }) => 'arrow' in data))
      expect(
        run.messages.some(
          ({ from, to, value, events }) =>
            `${from}-${to}` === mark.data.arrow &&
            value === colourOf(mark) &&
            run.isByzantine(events[0].tick, from),
        ),
        true,
        mark.data.arrow,
      );
  }),
  fact('a name stands at its camp', ({ pictures, nodes, tick }, run, expect) => {
    for (const mark of take(pictures.stage, /^name/)) {
      const node = Number(mark.text?.match(/\d+/) ?? COMMANDER);
      expect(mark.x, nodes[node].x, mark.text);
      expect(mark.style === 'name-traitor', run.isByzantine(tick, node), mark.text);
    }
  }),
  fact(
    'the riders are the messages in flight, with their values',
    ({ pictures, tick, followed }, run, expect) => {
      if (followed !== null) return;
      const marks = take(pictures.stage, /./, ({ data }) => 'message' in data);
      const ids = [...new Set(marks.map(({ data }) => data.message))].sort((a, b) => a - b);
      const flying = run.inFlight(tick);
      if (ids.length === 0 && flying.length > 0) return;
      expect(
        ids,
        flying.map(({ id }) => id),
      );
      for (const message of flying) {
        const own = marks.filter(({ data }) => data.message === message.id);
        expect(
          valueIn(
            run,
            own.filter(({ style }) => /^(flag|dot)/.test(style)),
          ),
          message.value,
          `message ${message.id}`,
        );
        expect(
          own.some(({ style }) => /-lie/.test(style)),
          isFalse(message),
          `the mark of message ${message.id}`,
        );
      }
    },
  ),
  fact('a tally counts the votes of its general', ({ pictures, tick }, run, expect) => {
    const marks = take(pictures.stage, /./, ({ data }) => 'tally' in data);
    for (const node of new Set(marks.map(({ data }) => data.tally))) {
      expect(hasNames(run), false, 'a tally has numbers only for attack and retreat');
      const own = marks.filter(({ data }) => data.tally === node);
      const [a, r] = reportsOf(run, tick, node).tally;
      expect(decisionOf(run, tick, node) !== undefined, true, `the early tally of general ${node}`);
      expect(
        own.toSorted((one, other) => one.x - other.x).map(({ text }) => text),
        a === r ? ['a tie', `${a} = ${r}`] : ['A', `${a} ${a < r ? '<' : '>'} ${r}`, 'R'],
        `general ${node}`,
      );
      for (const mark of own.filter(({ text }) => text === 'A' || text === 'R'))
        expect(colourOf(mark), mark.text?.toLowerCase());
    }
  }),
  fact('scrolls are the messages that wait for a messenger', ({ pictures, tick }, run, expect) => {
    const marks = take(pictures.stage, /^(scroll|legend)$/, ({ data }) => 'queue' in data);
    for (const node of new Set(marks.map(({ data }) => data.queue))) {
      const own = marks.filter(({ data }) => data.queue === node);
      const count = queueOf(run, tick, node);
      expect(own.filter(({ text }) => !text).length, Math.min(count, 5), `general ${node}`);
      for (const { text } of own) if (text) expect(Number(text), count, `general ${node}`);
    }
  }),
  fact(
    'an arrow and its tag show what has gone from one general to another',
    ({ pictures, tick }, run, expect) => {
      const marks = take(pictures.stage, /./, ({ data }) => 'arrow' in data);
      const drawn = new Set(marks.map(({ data }) => data.arrow));
      const past = run.messages.filter(({ ended }) => ended <= tick);
      for (const ends of drawn) {
        const [line, ...others] = marks.filter(({ data }) => data.arrow === ends);
        const messages = past.filter(({ from, to }) => `${from}-${to}` === ends);
        expect(line.style, arrowStyleOf(messages), ends);
        for (const { text = '' } of others.filter((mark) => mark.text)) {
          expect(isSigned(run) || messages.length === 1, true, ends);
          expect(
            messages.flatMap((one) => tagsOf(run, one)).includes(text),
            true,
            `${ends}: ${text}`,
          );
        }
      }
    },
  ),
  fact(
    'dots are the messages in flight, if they are too many for riders',
    ({ pictures, tick }, run, expect) => {
      const dots = take(pictures.stage, /^dot/, ({ data }) => Object.keys(data).length === 0);
      if (dots.length === 0) return;
      const drawn = dots.flatMap(({ style, moves }) => Array(moves).fill(style));
      const flying = run
        .inFlight(tick)
        .map((one) => `${isFalse(one) ? 'dot-lie' : 'dot'}.${one.value}`);
      expect(drawn.sort(), flying.sort());
    },
  ),
  sentence(
    '{a lie or |a lie, |}conflicting orders{, or changed|}',
    ({ run, view }, lie, changed) => {
      const kinds = run.messages.filter(({ departed }) => departed < Infinity).map(falsehoodOf);
      const isComplete = kinds.includes(', changed')
        ? changed
        : !changed && Boolean(lie) === kinds.includes(', a lie');
      return kinds.includes(', conflicting orders') && (view === 'stage' || isComplete);
    },
  ),
  fact('a hint on the ring or on a flag says what a press does', ({ hints, tick }, run, expect) => {
    const words = wordsFor(run);
    for (const [name, hint] of Object.entries(hints)) {
      const [, from, to, round] = /^lie-(\d+)-(\d+)-round-(\d+)$/.exec(name)?.map(Number) ?? [];
      const flips = run.messages
        .filter((one) => one.from === from && one.to === to && one.round === round)
        .map(({ value }) => words.flip('', value));
      if (round) expect(hint, flips.find((one) => one === hint) ?? flips, name);
      if (!name.startsWith('flag')) continue;
      expect(hint, allObserve(run) ? 'Change the observation' : 'Change the order', name);
      expect(run.isByzantine(tick, Number(name.match(/\d+/))), false, name);
    }
  }),
  fact('each named value has a colour of its own', ({ pictures }, run, expect) => {
    if (!hasNames(run)) return;
    const coloured = Object.values(pictures)
      .flat()
      .filter(({ hue }) => hue);
    const pairs = [
      ...new Set(coloured.map(({ hue, style }) => `${hue} ${style.match(/[^.-]+$/)}`)),
    ];
    for (const part of [0, 1])
      expect(new Set(pairs.map((pair) => pair.split(' ')[part])).size, pairs.length, String(pairs));
  }),
  fact('no text speaks of a value that the run does not have', (moment, run, expect) => {
    if (!hasNames(run)) return;
    const absent = valuesOf(run).includes('r') ? /unknown/i : /retreat/i;
    for (const text of textsIn(moment))
      expect(/attack|opposite|\btie\b|both orders/i.test(text) || absent.test(text), false, text);
  }),
  // A legend lists values, and so does the note above a tree.
  sentence('{value}', ({ run, view, mark }, value) =>
    view === 'legend' && mark
      ? [colourOf(mark), mark.style.replace('order-', '')].includes(value)
      : ['diagram', 'inbox'].includes(view) && valuesOf(run).includes(value),
  ),
  sentence('{both|different} orders', ({ run }, word) => (word === 'both') !== hasNames(run)),
  ...labels('the enemy city', 'not yet sent', 'riding back'),
];

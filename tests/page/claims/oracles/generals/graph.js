// The execution graph: a panel for each round, and the table of what each general has heard.

import { colourOf, countOf, fact, labels, sentence, take } from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { isFalse, stopsOf } from '../shared/stage.js';
import { arrowStyleOf, isInTime, nearest } from './stage.js';
import { arrivalsAt, COMMANDER, decisionOf, isFlat, reportsOf } from './votes.js';

/** @import { Mark } from '../../observe.js' */
/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Expect } from '../oracle.js' */

/** @param {Mark} mark of a name */
const idOf = ({ text = '' }) => Number(text.match(/\d+/) ?? COMMANDER);

/** @param {Message} message */
const outcomeOf = (message) => (isInTime(message) ? message.value : 'lost');

/**
 * Checks each panel of a round with the messages of that round that have ended.
 * @param {string} name
 * @param {(panel: { marks: Mark[], messages: Message[], rows: number[], round: number }, run: RunRecord,
 *   expect: Expect, tick: number) => void} check
 */
const inRounds = (name, check) =>
  fact(`execution graph: ${name}`, ({ pictures: { diagram }, tick }, run, expect) => {
    const rows = rowsOf(diagram);
    for (const round of new Set(diagram.flatMap(({ data }) => data.round ?? []))) {
      const messages = run.messages.filter(
        (one) =>
          one.round === round &&
          (one.outcome === 'withhold' ? one.events[0].tick : Math.min(one.ended, run.end)) <=
            tick &&
          [one.from, one.to].every((id) => id === COMMANDER || rows.includes(id)),
      );
      const marks = diagram.filter(({ data }) => data.round === round);
      check({ marks, messages, rows, round }, run, expect, tick);
    }
  });

/**
 * The generals that have a row, from top to bottom.
 * @param {Mark[]} marks
 */
const rowsOf = (marks) =>
  [...new Set(marks.flatMap(({ data }) => data.node ?? []))]
    .filter((id) => id !== COMMANDER)
    .sort((a, b) => a - b);

/** @param {Mark[]} marks */
const isMatrix = (marks) => !marks.some(({ style }) => style === 'node');

export const oracles = [
  inRounds(
    'a disc is a message, on the arrow from its sender to its receiver',
    ({ marks, messages }, _, expect) => {
      if (isMatrix(marks)) return;
      const nodes = marks.filter(({ style }) => style === 'node');
      const discs = take(marks, /^(order-|letter-|strike)/);
      const drawn = (/** @type {Message} */ { id }) =>
        discs.filter(({ data }) => data.message === id).map(({ style }) => style);
      expect(
        new Set(discs.map(({ data }) => data.message)).size,
        messages.length,
        'the number of discs',
      );
      for (const one of messages) {
        const outcome = outcomeOf(one);
        expect(
          drawn(one),
          [`order-${outcome}`, ...(isFalse(one) ? ['strike'] : []), `letter-${outcome}`],
          `message ${one.id}`,
        );
      }
      take(marks, /^filled/);
      const arrows = take(marks, /^(trail\.|lie-strong|silence)/).map(
        ({ style, points }) => `${points.map((point) => nearest(nodes, point)).join('-')} ${style}`,
      );
      const links = [...new Set(messages.map(({ from, to }) => `${from}-${to}`))];
      const styleOf = (/** @type {string} */ link) =>
        arrowStyleOf(messages.filter(({ from, to }) => `${from}-${to}` === link));
      expect(arrows.sort(), links.map((link) => `${link} ${styleOf(link)}`).sort());
    },
  ),
  inRounds(
    'a square is filled in the proportions of its messages',
    ({ marks, messages, rows, round }, run, expect) => {
      const ground = marks.find(({ style }) => style === 'ground');
      if (!isMatrix(marks) || !ground) return;
      const columns = marks.filter(({ style, data }) => /^graph-/.test(style) && !('node' in data));
      const height = ground.points[1].y - ground.points[0].y;
      const top = Math.max(...columns.map(({ y }) => y)) + 4;
      /** @param {{ x: number, y: number }} at */
      const linkAt = (at) =>
        `${idOf(
          columns[
            nearest(
              columns.map(({ x }) => ({ x, y: at.y })),
              at,
            )
          ],
        )}-${rows[Math.floor((at.y - top) / (height + 2))]}`;
      /** @param {string} link */
      const sizeOf = (link) =>
        run.messages.filter((one) => one.round === round && `${one.from}-${one.to}` === link)
          .length;
      /** @param {Message} message */
      const linkOf = ({ from, to }) => `${from}-${to}`;
      const drawn = take(marks, /^order-/).flatMap(({ style, points }) =>
        points.flatMap((corner, i) => {
          if (i % 2 === 1) return [];
          const link = linkAt({ x: (corner.x + points[i + 1].x) / 2, y: corner.y });
          return Array(Math.round((sizeOf(link) * (points[i + 1].y - corner.y)) / height)).fill(
            `${link} ${style}`,
          );
        }),
      );
      expect(drawn.sort(), messages.map((one) => `${linkOf(one)} order-${outcomeOf(one)}`).sort());
      const corners = take(marks, /^lie-corner/).flatMap(({ points }) =>
        points.filter((_, i) => i % 3 === 0).map(({ x, y }) => linkAt({ x: x + 2, y })),
      );
      expect(
        corners.sort(),
        [...new Set(messages.filter(isFalse).map(linkOf))].sort(),
        'the corners',
      );
      for (const mark of take(marks, /^letter-/)) {
        const outcomes = messages
          .filter((one) => linkOf(one) === linkAt({ x: mark.x, y: mark.y - 5 }))
          .map(outcomeOf);
        expect(outcomes.includes(mark.style.slice('letter-'.length)), true, mark.style);
      }
    },
  ),
  fact(
    'execution graph: a red name is a general that has been a traitor',
    ({ pictures, tick }, run, expect) => {
      for (const mark of take(pictures.diagram, /^graph-(name|traitor)$/, ({ text = '' }) =>
        /^(to )?(C|\d+)$/.test(text),
      )) {
        const node = idOf(mark);
        const states = [-1, ...run.upTo(tick, 'corrupt', 'restore').map((one) => one.tick)].map(
          (at) => run.isByzantine(at, node),
        );
        expect(mark.data.node ?? node, node, mark.text);
        if (
          mark.style === 'graph-traitor' ||
          run.upTo(tick, 'crash').every((one) => one.node !== node)
        )
          expect(states.includes(mark.style === 'graph-traitor'), true, mark.text);
      }
    },
  ),
  fact(
    'execution graph: the table has what each general has heard, counted and decided',
    ({ pictures, tick }, run, expect) => {
      const marks = pictures.diagram.filter(({ data }) => !('round' in data));
      const rows = rowsOf(pictures.diagram);
      const isLoyal = (/** @type {number} */ id) =>
        !run.isByzantine(tick, id) && !run.isCrashed(tick, id);
      const heard = ['a', 'r'].flatMap((value) => {
        const counts = rows.map((id) =>
          countOf(
            value,
            arrivalsAt(run, tick, id).map((one) => one.value),
          ),
        );
        return [...counts, counts.reduce((a, b) => a + b, 0)];
      });
      const tallies = isFlat(run)
        ? []
        : rows.filter(isLoyal).map((id) => reportsOf(run, tick, id).tally);
      const counts = take(marks, /^graph-count$/);
      expect(
        counts.map(({ text = '' }) => Number(text.replaceAll(',', ''))),
        [...heard, ...[0, 1].flatMap((i) => tallies.map((tally) => tally[i]))],
      );
      const words = take(marks, /^(tag-text|letter-)/).filter(({ text = '' }) => text.length > 1);
      expect(
        words.map(
          (mark) =>
            `${rows[counts.findIndex(({ y }) => y === mark.y)]} ${colourOf(mark)} ${mark.text?.[0]}`,
        ),
        rows.flatMap((id) => {
          const value = isLoyal(id) && decisionOf(run, tick, id);
          return value ? `${id} ${value} ${value}` : [];
        }),
      );
    },
  ),
  sentence('Round {number}', ({ mark }, round) => mark?.data.round === round),
  sentence(
    '{the order|“C told me …”|“… says that C told it …”|passed on once more}',
    ({ mark }, text) =>
      ['the order', '“C told', '“… says', 'passed'].findIndex((start) => text.startsWith(start)) ===
      Math.min(mark?.data.round, 4) - 1,
  ),
  sentence(
    '[up to {number} per square|messages per square: {number}]',
    ({ run, mark }, most, each) => {
      const links = run.messages
        .filter(({ round }) => round === mark?.data.round)
        .map(({ from, to }) => `${from}-${to}`);
      const sizes = links.map((link) => countOf(link, links));
      return most === undefined
        ? sizes.every((size) => size === each)
        : Math.max(...sizes) === most;
    },
  ),
  aboutMessage(
    '{C(?: › \\d+)+}: [did not arrive in time|{value}{, a lie|, changed|}]',
    (message, _, path, value, remark) =>
      path.replace('C', COMMANDER) === stopsOf(message).join(' › ') &&
      (value ?? 'lost') === outcomeOf(message) &&
      (!value || remark === (isFalse(message) ? (message.isLie ? ', a lie' : ', changed') : '')),
  ),
  sentence(
    'only {number} of {number} generals',
    ({ run }, count, all) => count < all && all === run.nodes.length,
  ),
  ...labels(
    'from',
    'heard in all',
    'votes',
    'decides',
    'C: commander',
    'votes: the order, and what most reports say of each other general',
    'did not arrive in time',
  ),
];

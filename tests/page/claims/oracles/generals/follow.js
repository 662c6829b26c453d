// The stage of a large army, which follows one lieutenant: the riders, the table of its reports, its
// votes and its decision. If every general observes, the stage is the same, with a table that is one
// level deeper. The arrows that replace the riders on the whole ring are here too.

import { group } from 'd3-array';
import { colourOf, cornersOf, fact, letterOf, take } from '../oracle.js';
import { falsehoodOf, isFalse } from '../shared/stage.js';
import { wordOf } from './chains.js';
import {
  allObserve,
  COMMANDER,
  decisionOf,
  defaultOf,
  depthOf,
  hasNames,
  hasPlans,
  isCommander,
  isFlat,
  isLargeArmy,
  lieutenantsOf,
  majorityOf,
  reportsOf,
  rootOf,
  showsTable,
  valuesOf,
} from './votes.js';
import { wordsFor } from './wordings.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Expect } from '../oracle.js' */

/** @typedef {ReturnType<typeof viewOf>} View */
/**
 * @typedef {object} Cell
 * @property {number} row the sender
 * @property {number} column the general whose claim the sender has passed on
 * @property {string} value a value, `missing`, or `?` until it is known
 * @property {boolean} isMajority
 * @property {boolean} [isOwn] it has the general's own observation
 * @property {Message} [message] the one that it shows
 */

/** A rider with more reports than this shows their number. */
const TILES_MAX = 6;
/** The farthest that a tile is from the horse that carries it, in px. */
const LOAD_REACH = { x: 170, y: 45 };
/** A stage of this width has room for any table with short values, in px. */
const WIDE_STAGE = 1000;

/** @param {RunRecord} run */
const hasLongNames = ({ valueNames }) => valueNames.some(({ length }) => length > 2);

/**
 * The number of levels of reports below the commander's order or a general's own observation.
 * @param {RunRecord} run
 */
const levelsOf = (run) => depthOf(run) + 1 - rootOf(run).length;

/**
 * The table of a lieutenant, row by row. The cell in column j and row k stands for the path C, j, k,
 * and a cell of the diagonal for the path C, k. The table of OM(1) has only that diagonal. If
 * every general observes, the paths have no C, and the general's own observation has a cell too.
 * @type {(run: RunRecord, tick: number, node: number) => Cell[]}
 */
function cellsOf(run, tick, node) {
  if (isFlat(run) && depthOf(run) > 2) return [];
  const { eventOn, majorityOn } = reportsOf(run, tick, node);
  const others = lieutenantsOf(run).filter((id) => id !== node);
  /** @type {(row: number, column: number) => Cell} */
  function cellAt(row, column) {
    const path = [...new Set([...rootOf(run), column, row])];
    if (row !== column && levelsOf(run) > 2)
      return { row, column, value: majorityOn(path), isMajority: true };
    const event = eventOn(path);
    const message = event?.kind === 'arrive' ? run.messages[event.message] : undefined;
    const value = message?.value ?? (event ? 'missing' : '?');
    return { row, column, value, isMajority: false, message };
  }
  const columnsOf = (/** @type {number} */ row) => (levelsOf(run) === 1 ? [row] : others);
  const first = allObserve(run)
    ? { row: node, column: node, value: run.inputs[node], isMajority: false, isOwn: true }
    : cellAt(COMMANDER, COMMANDER);
  return [first, ...others.flatMap((row) => columnsOf(row).map((column) => cellAt(row, column)))];
}

/**
 * Adds to a moment what the followed lieutenant knows, and what is on its way.
 * @param {Moment} moment
 * @param {RunRecord} run
 * @param {number} node
 */
function viewOf(moment, run, node) {
  const { pictures, tick } = moment;
  // At the very start, the riders have not left their camps.
  const flying = tick > 0 ? run.inFlight(tick) : [];
  const isCarried = (/** @type {Message} */ { from, to }) => to === node || isCommander(run, from);
  const senders = run.nodes.filter((id) => id !== node);
  return {
    ...moment,
    ...reportsOf(run, tick, node),
    node,
    words: wordsFor(run),
    levels: levelsOf(run),
    senders,
    /** The generals that have a row and a column. */
    ids: allObserve(run) ? run.nodes : senders,
    cells: cellsOf(run, tick, node),
    carried: flying.filter(isCarried),
    omitted: flying.filter((message) => !isCarried(message)),
    hasTable: pictures.stage.some(({ data }) => 'cell' in data),
    /** Takes the marks that have a data attribute, and groups them by its value. */
    marksBy: (/** @type {string} */ key) =>
      group(
        take(pictures.stage, /./, ({ data }) => key in data),
        ({ data }) => data[key],
      ),
  };
}

/**
 * A fact about the stage while it follows a lieutenant.
 * @param {string} name
 * @param {(view: View, run: RunRecord, expect: Expect) => void} check
 */
export const whileFollowing = (name, check) =>
  fact(`following a lieutenant: ${name}`, (moment, run, expect) => {
    if (showsTable(run, moment.followed))
      check(viewOf(moment, run, Number(moment.followed)), run, expect);
  });

/**
 * Expects each text to be one of its wordings.
 * @param {Expect} expect
 * @param {(string | undefined)[]} texts
 * @param {string[][]} wordings
 */
const expectWordings = (expect, texts, wordings) =>
  expect(
    texts,
    wordings.map((forms, i) => forms.find((form) => form === texts[i]) ?? forms[0]),
  );

/** @type {(marks?: Mark[]) => string[]} the style of each shape, and the words of each text */
export const looksOf = (marks = []) => marks.map(({ style, text }) => text ?? style);

/** @type {(value: string, text: string, isUntrue?: boolean) => string[]} */
const tileLooks = (value, text, isUntrue) => [
  `order-${value}`,
  text,
  ...(isUntrue ? ['lie-corner'] : []),
];

/** @type {(run: RunRecord, value: string) => string[]} */
export const voteLooks = (run, value) =>
  value === '?' ? ['empty-disc'] : [`plate.${value}`, letterOf(run, value)];

/** @type {(mark: Mark, at: { x: number, y: number }, axis: 'x' | 'y') => boolean} */
export function spans(mark, at, axis) {
  const [start, end] = cornersOf(mark);
  return start[axis] < at[axis] && at[axis] < end[axis];
}

/** @type {(view: View, key: 'row' | 'column', isAt: (name: Mark) => boolean) => number[]} */
const namesAt = ({ pictures }, key, isAt) =>
  pictures.stage.filter((mark) => key in mark.data && isAt(mark)).map(({ data }) => data[key]);

/** @type {(text: string) => string} */
const capitalized = (text) => text[0].toUpperCase() + text.slice(1);

/** @type {(ids: Iterable<number>) => number[]} */
const sorted = (ids) => [...ids].sort((a, b) => a - b);

/** @type {(messages: Message[]) => number[]} */
const idsOf = (messages) => messages.map(({ id }) => id);

/**
 * The lieutenants that the stage may follow: the one that the user has chosen, or else a loyal one.
 * One that a violation names comes first.
 * @type {(moment: Moment, run: RunRecord) => number[]}
 */
function candidatesOf({ selection, follow }, run) {
  const selected = selection?.kind === 'message' ? run.messages[selection.id].to : selection?.id;
  const named = run.report.violations.flatMap((/** @type {any} */ { nodes }) => nodes);
  const witnesses = run.correct.filter((id) => named.includes(id));
  const choices = [[selected], [follow], witnesses, run.correct].map((ids) =>
    lieutenantsOf(run).filter((id) => ids.includes(id)),
  );
  return choices.find(({ length }) => length > 0) ?? lieutenantsOf(run);
}

const choice = [
  fact('in a large army, the stage follows the right lieutenant', (moment, run, expect) => {
    const { pictures, followed, layout } = moment;
    const titles = take(pictures.stage, /./, ({ data }) => 'followed' in data);
    if (!allObserve(run) && (!isLargeArmy(run) || layout === 'ring'))
      return expect([followed, titles], [null, []]);
    const candidates = candidatesOf(moment, run);
    expect(followed, candidates.find((id) => id === followed) ?? candidates);
    // On a small stage, a long flag may leave room only for the id.
    const wordings = wordsFor(run)
      .names(Number(followed))
      .slice(0, hasLongNames(run) ? 2 : 1);
    expectWordings(expect, looksOf(titles), showsTable(run, followed) ? [wordings] : []);
  }),
  whileFollowing('the Story prefers what concerns that lieutenant', (view, run, expect) => {
    const { story, node, words } = view;
    // If every general observes, the Story lists the lies that were chosen one by one, to whomever.
    const isListed = allObserve(run) && run.settings.strategy === 'honest';
    const isNamed = (/** @type {string} */ text) => words.receiver(node).test(text);
    if (
      !isListed &&
      run.messages.some(({ isLie, to, departed }) => isLie && to === node && departed < Infinity)
    )
      for (const { text } of story.filter((entry) => words.lieEntry.test(entry.text)))
        expect(isNamed(text), true, text);

    const withheld = run.all('withhold');
    const first = withheld.find(({ peer }) => peer === node && !isListed) ?? withheld[0];
    const entry = story.find(({ text }) => words.silenceEntry.test(text));
    expect(entry?.tick, first?.tick, 'the first withheld message');
    if (entry) expect(isNamed(entry.text), first?.peer === node, entry.text);

    const decision = run.all('decide').find((event) => event.node === node);
    if (!decision || !run.correct.includes(node)) return;
    const explanation = story.find(({ text }) => words.decisionEntry(decision.value).test(text));
    if (explanation?.tick === decision.tick)
      expect(explanation.text.startsWith(`General ${node} `), true, explanation.text);
  }),
];

const riders = [
  whileFollowing('one rider carries the messages of a sender and round', (view, run, expect) => {
    const { marksBy, carried, levels } = view;
    const rideOf = (/** @type {Message} */ { from, to, round }) =>
      `${from} to ${to} in round ${round}`;
    const loads = group(carried, rideOf);
    const drawn = [...marksBy('rider')].map(([id, marks]) => ({
      ride: rideOf(run.messages[id]),
      marks,
    }));
    expect(drawn.map(({ ride }) => ride).sort(), [...loads.keys()].sort(), 'the riders');
    const tiles = marksBy('message');
    const tiled = [];
    for (const { ride, marks } of drawn) {
      const load = loads.get(ride) ?? [];
      // From OM(3) on, a report of a later round has no cell of its own, so it gets no tile either.
      const hasCells = levels <= 2 || load[0]?.round <= rootOf(run).length + 1;
      // Named values have wider tiles, of which fewer fit.
      const fits = hasNames(run) && load.length > 1 ? tiles.has(load[0].id) : true;
      const hasTiles = hasCells && fits && load.length <= TILES_MAX;
      const horse = ['rider-rim', load.some(isFalse) ? 'rider-lie' : 'rider'];
      const number = hasTiles ? [] : tileLooks('count', `${load.length}`, load.some(isFalse));
      expect(looksOf(marks), [...horse, ...number], ride);
      if (hasTiles) tiled.push(...load.map((message) => ({ message, horse: marks[0] })));
    }
    expect(sorted(tiles.keys()), sorted(tiled.map(({ message }) => message.id)), 'the tiles');
    for (const { message, horse } of tiled) {
      const { id, value } = message;
      const marks = (tiles.get(id) ?? []).filter(({ style }) => style !== 'selected');
      expect(
        looksOf(marks),
        tileLooks(value, letterOf(run, value), isFalse(message)),
        `tile ${id}`,
      );
      const isNear = (/** @type {Mark} */ { x, y }) =>
        Math.abs(x - horse.x) < LOAD_REACH.x && Math.abs(y - horse.y) < LOAD_REACH.y;
      expect(marks.every(isNear), true, `the place of tile ${id}`);
    }
  }),
  whileFollowing('grey riders are the other messages of own messengers', (view, run, expect) => {
    const grey = view.marksBy('passing');
    expect(sorted(grey.keys()), run.settings.messengers === 'own' ? idsOf(view.omitted) : []);
    for (const marks of grey.values()) expect(looksOf(marks), ['rider-home']);
  }),
  fact('on the whole ring, arrows stand for numerous messages', (moment, run, expect) => {
    const { pictures, passages, tick, layout, nodes } = moment;
    if (layout !== 'ring' || allObserve(run)) return;
    const flying = run.inFlight(tick);
    const bundled = flying.length > run.nodes.length ? flying : [];
    const pairs = group(bundled, ({ from, to }) => `${from}-${to}`);
    const marks = take(pictures.stage, /./, ({ data }) => 'traffic' in data);
    const arrows = group(marks, ({ data }) => data.traffic);
    expect([...arrows.keys()].sort(), [...pairs.keys()].sort());
    for (const [ends, [line]] of arrows) {
      const messages = pairs.get(ends) ?? [];
      expect(line.style, messages.some(isFalse) ? 'lie-faint' : 'route', ends);
      const [from, to] = ends.split('-').map((/** @type {number} */ id) => nodes[id]);
      const [start, end] = line.points;
      const headway = (end.x - start.x) * (to.x - from.x) + (end.y - start.y) * (to.y - from.y);
      expect(headway > 0, true, `the direction of ${ends}`);
    }
    const caption = passages.find(({ text }) => text === wordsFor(run).traffic(flying.length));
    expect(caption?.view, bundled.length > 0 ? 'legend' : undefined, 'their number');
    if (caption) caption.isTaken = true;
  }),
];

/** @type {(run: RunRecord, cell: Cell) => string[]} */
function cellLooks(run, { row, column, value, message, isOwn }) {
  const frame = levelsOf(run) > 1 && row === column && !isOwn ? ['first-hand'] : [];
  if (value === '?') return ['ground', ...frame];
  if (value === 'missing') return [...tileLooks('lost', '×'), ...frame];
  const text = levelsOf(run) > 1 ? letterOf(run, value) : wordOf(value) + (isOwn ? ' (own)' : '');
  return [...tileLooks(value, text, message && isFalse(message)), ...frame];
}

/**
 * The lines below the table, each with its wordings.
 * @type {(view: View, run: RunRecord) => string[][]}
 */
function resultOf({ tick, node, votes, isTie, ids, words }, run) {
  const decision = decisionOf(run, tick, node);
  const isCounted = hasPlans(run) && (decision || (isFlat(run) && votes.length > 0));
  const count = isCounted ? [words.count(votes)] : [];
  if (run.isByzantine(tick, node)) return [...count, words.traitor];
  if (!hasPlans(run)) return [words.vector(votes.length === ids.length)];
  return [...count, decision ? words.conclusion(decision, isTie) : words.undecided];
}

const inbox = [
  whileFollowing('the headings and names fit what the inbox shows', (view, run, expect) => {
    const { pictures, tick, marksBy, hasTable, cells, ids, levels, words, width = 0 } = view;
    const hasRoom = width > WIDE_STAGE && (ids.length < 8 || !hasLongNames(run));
    if (cells.length === 0 || hasRoom) expect(hasTable, cells.length > 0, 'the table');
    const hasVotes = !isFlat(run) && (levels > 1 || !hasTable);
    const headings = hasTable
      ? [levels > 1 ? words.claims : words.order, ...(hasVotes ? [words.majorities] : [])]
      : [hasVotes ? words.votes : words.totals];
    expectWordings(expect, looksOf(take(pictures.stage, /^axis-text$/)), headings);
    take(pictures.stage, /^note$/, ({ text }) => hasTable && text === `${words.rows} ↓`);
    for (const { text } of take(pictures.stage, /^row-name$/, ({ data }) => !('row' in data)))
      expect([text, hasVotes], [words.votesRow, true]);

    const isNamed = { row: hasTable, column: hasTable ? levels > 1 : hasVotes };
    for (const [key, isDue] of Object.entries(isNamed)) {
      const names = [...marksBy(key).values()].flat();
      expectWordings(expect, looksOf(names), isDue ? ids.map(words.names) : []);
      for (const [i, { data, style }] of names.entries()) {
        const expected = [ids[i], run.isByzantine(tick, ids[i])];
        expect([data[key], style.endsWith('traitor')], expected, `the name of a ${key}`);
      }
    }
  }),
  whileFollowing('a cell shows its report, or the majority of its reports', (view, run, expect) => {
    const { marksBy, hasTable, cells, levels } = view;
    if (!hasTable) return;
    const drawn = marksBy('cell');
    expect(drawn.size, cells.length, 'the number of cells');
    for (const cell of cells) {
      const what = `row ${cell.row}, column ${cell.column}`;
      const marks = drawn.get(`${cell.row}-${cell.column}`) ?? [];
      expect(looksOf(marks), cellLooks(run, cell), what);
      if (marks.length === 0) continue;
      const [box] = marks;
      const [corner] = cornersOf(box);
      expect(box.points[0].x > corner.x, cell.isMajority, `the round corners of ${what}`);
      const row = namesAt(view, 'row', (name) => spans(box, name, 'y'));
      const column = namesAt(view, 'column', (name) => spans(box, name, 'x'));
      expect([row, column], [[cell.row], levels > 1 ? [cell.column] : []], `the names at ${what}`);
    }
  }),
  whileFollowing('a vote is the majority of its branch', (view, run, expect) => {
    const { marksBy, hasTable, ids, voteOf, levels } = view;
    const votes = marksBy('vote');
    expect([...votes.keys()], isFlat(run) || (hasTable && levels === 1) ? [] : ids);
    for (const [id, marks] of votes) {
      expect(looksOf(marks), voteLooks(run, voteOf(id)), `vote ${id}`);
      const above = namesAt(
        view,
        'column',
        (name) => spans(marks[0], name, 'x') && name.y < marks[0].y,
      );
      expect(above.at(-1), id, `the name above vote ${id}`);
    }
  }),
  whileFollowing('without a table, bars show the totals of the flat rule', (view, run, expect) => {
    const { marksBy, hasTable, tally } = view;
    const bars = [...marksBy('total').values()].flat();
    expect(looksOf(bars), isFlat(run) && !hasTable ? ['order-a', 'order-r'] : []);
    if (bars.length === 0) return;
    const heights = bars.map(cornersOf).map(([top, bottom]) => bottom.y - top.y);
    const pxPerVote = Math.max(...heights) / Math.max(...tally, 1) || 1;
    expect(
      heights.map((height) => Number((height / pxPerVote).toFixed(3))),
      tally,
    );
  }),
  whileFollowing('the result gives the count, and what follows from it', (view, run, expect) => {
    const { marksBy, tick, node, votes, isTie, width = 0 } = view;
    const lines = marksBy('result').get(node) ?? [];
    const expected = resultOf(view, run);
    // The counts of named values are left out if they are too long. The votes above them remain.
    const isLong = hasNames(run) && expected[0][0].length > (width > WIDE_STAGE ? 36 : 16);
    if (isLong && expected.length === 2 && lines.length === 1) expected.shift();
    expectWordings(expect, looksOf(lines), expected);
    const decision =
      run.isByzantine(tick, node) || !hasPlans(run) ? undefined : decisionOf(run, tick, node);
    expect(lines.map(colourOf).at(-1), decision, 'its colour');
    if (decision && !(isFlat(run) && isTie))
      expect(decision, majorityOf(votes) ?? defaultOf(run), `the conclusion from ${votes}`);
  }),
  whileFollowing('the column of the selected branch is highlighted', (view, _, expect) => {
    const { marksBy, hasTable, branch, node } = view;
    const column = hasTable && branch && branch[1] !== node ? branch[1] : undefined;
    const outlines = [...marksBy('branch').values()].flat();
    // One outline is around the cells, and one around the vote.
    expect(
      outlines.map((outline) => namesAt(view, 'column', (name) => spans(outline, name, 'x'))),
      column === undefined ? [] : [[column], [column]],
    );
  }),
];

/**
 * What is wrong with the message of a cell; empty if nothing is.
 * @param {View} view
 * @param {Cell} cell
 */
function correctionOf({ words }, { message }) {
  if (!message) return '';
  return message.isLie ? words.correction(message.held) : falsehoodOf(message).replace(', ', '');
}

/** @param {Cell} cell */
const targetOf = ({ row, column }) => `lie-${row}-about-${column}`;

/** @type {(view: View, cell: Cell) => string} */
function spokenTextOf(view, cell) {
  const { words } = view;
  if (cell.value === '?') return words.unknown;
  if (cell.value === 'missing') return words.missing;
  const remark = cell.isMajority ? words.majority : correctionOf(view, cell);
  return remark ? `${wordOf(cell.value)} (${remark})` : wordOf(cell.value);
}

/**
 * The entries that the legend may have. Each has its text, the style of its symbol, whether it is
 * true, and whether the picture needs it.
 * @param {View} view
 * @param {RunRecord} run
 * @returns {{ text: string, symbol?: string, isTrue: boolean, isNeeded?: boolean }[]}
 */
function legendOf({ pictures, node, omitted, hasTable, levels, words }, run) {
  const isDrawn = (/** @type {string} */ wanted) =>
    pictures.stage.some(({ style }) => style === wanted);
  const hasOwnMessengers = run.settings.messengers === 'own';
  return [
    // The tile of a named value has its name, so it needs no key.
    ...valuesOf(run).map((value) => ({
      text: wordOf(value),
      symbol: `order-${value}`,
      isTrue: true,
      isNeeded: !run.valueNames.includes(value),
    })),
    {
      text: isFlat(run) ? words.missing : words.missingCounts,
      symbol: 'order-lost',
      isTrue: isDrawn('order-lost'),
    },
    {
      text: hasOwnMessengers ? words.passing : words.omitted(omitted.length),
      symbol: hasOwnMessengers ? 'rider-home' : undefined,
      isTrue: true,
      isNeeded: omitted.length > 0,
    },
    { text: words.totals[0], isTrue: isFlat(run), isNeeded: isFlat(run) && hasTable },
    { text: words.load, symbol: 'order-count', isTrue: isDrawn('order-count') },
    { text: words.majority, symbol: `order-${valuesOf(run)[0]}`, isTrue: hasTable && levels > 2 },
    { text: words.firstHand, symbol: 'first-hand', isTrue: isDrawn('first-hand') },
    {
      text: words.blind(node),
      isTrue: run.messages.some(({ isLie }) => isLie),
      isNeeded: pictures.stage.some(({ data }) => run.messages[data.message]?.isLie),
    },
  ];
}

const explanations = [
  whileFollowing('the legend explains the symbols, and counts the rest', (view, run, expect) => {
    const { pictures, passages } = view;
    const entries = passages.filter((passage) => passage.view === 'legend');
    for (const { text, symbol, isTrue, isNeeded = isTrue } of legendOf(view, run)) {
      const entry = entries.find((one) => one.text === text);
      if (entry || isNeeded) expect([Boolean(entry), entry?.mark?.style], [isTrue, symbol], text);
      if (entry) entry.isTaken = true;
    }
    // The words for a false message are the same as on the ring, and have their oracles there.
    if (pictures.stage.some(({ style }) => style === 'lie-corner'))
      expect(
        entries.some(({ mark }) => mark?.style === 'lie-corner'),
        true,
        'the key for a lie',
      );
  }),
  whileFollowing('the count of omitted messages fits on the screen', (view, run, expect) => {
    // With own messengers nothing is omitted, because grey riders show the rest.
    if (run.settings.messengers === 'own') return;
    const { visibleLegend = [], omitted } = view;
    const count = omitted.length.toLocaleString('en');
    const isVisible = visibleLegend.some((text) => text.split(' ').includes(count));
    if (omitted.length > 0) expect(isVisible, true, String(visibleLegend));
  }),
  whileFollowing('a note may say that every lieutenant does the same', (view, _, expect) => {
    const lines = take(view.pictures.stage, /^note$/, ({ isTaken }) => !isTaken);
    if (lines.length > 0) expect(looksOf(lines).join(' '), view.words.each);
  }),
  whileFollowing('a hint on a false report says what is wrong', (view, _, expect) => {
    const { pictures, selection, hasTable, cells, hints, words } = view;
    const selected = cells.find(
      ({ message }) => hasTable && selection?.kind === 'message' && message?.id === selection.id,
    );
    const correction = selected && correctionOf(view, selected);
    const drawn = take(pictures.stage, /^hint$/, ({ data }) => !data.target);
    expect(looksOf(drawn), correction ? [capitalized(correction)] : []);
    for (const cell of cells.filter((one) => targetOf(one) in hints))
      expect(
        hints[targetOf(cell)],
        capitalized(words.flip(correctionOf(view, cell), cell.value)),
        targetOf(cell),
      );
  }),
  whileFollowing('screen readers get the same table', (view, run, expect) => {
    const { spokenTable, node, ids, cells, voteOf, levels, words } = view;
    const { caption, rows = [], summary } = spokenTable ?? {};
    expect(caption, words.inbox(node));
    expect(
      summary,
      resultOf(view, run)
        .map(([longest]) => longest)
        .join(', '),
    );
    const [order] = words.order;
    const claims = ids.map((id) => (isCommander(run, id) ? order : words.claim(id)));
    const head = [words.rows, ...(levels > 1 ? claims : [order])];
    const body = ids.map((id) => {
      const own = cells.filter(({ row }) => row === id);
      const inColumns = levels > 1 ? ids.map((j) => own.find(({ column }) => column === j)) : own;
      return [
        words.spokenName(id),
        ...inColumns.map((cell) => (cell ? spokenTextOf(view, cell) : '')),
      ];
    });
    const votes = ids.map(voteOf).map((vote) => (vote === '?' ? words.unknown : wordOf(vote)));
    const foot = levels > 1 && !isFlat(run) ? [[words.majorities[0], ...votes]] : [];
    expect(
      rows.map((row) => row.map(({ text }) => text).join(' | ')),
      (cells.length > 0 ? [head, ...body, ...foot] : []).map((row) => row.join(' | ')),
    );
    for (const [i, sender] of ids.entries())
      for (const [j, { target }] of rows[i + 1]?.slice(1).entries() ?? []) {
        if (!target) continue;
        expect(target, `lie-${sender}-about-${levels > 1 ? ids[j] : sender}`, 'a button');
        expect(run.everChosen.includes(sender), true, `the traitor of ${target}`);
      }
  }),
];

export const oracles = [...choice, ...riders, ...inbox, ...explanations];

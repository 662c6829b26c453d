// Compares what the page shows of a scenario with the record of its run. Every sentence must match
// an oracle or a label, and an oracle must take every coloured mark of a picture.

import { inspect, isDeepStrictEqual } from 'node:util';
import { chooser } from '../support/random.js';
import { open } from './observe.js';
import { recordOf } from './record.js';

/** @import { Pick } from '../support/random.js' */
/** @import { Mark, Moment, Passage, Visit } from './observe.js' */
/** @import { Oracle, SentenceOracle } from './oracles/oracle.js' */
/** @import { RunRecord } from './record.js' */

/** @typedef {(oracle: string, example: string) => void} Fail */

/** How many nodes, messages and events are read at each moment. */
const SAMPLE = { nodes: 5, messages: 3, events: 6 };
/** The most that two lines of a wrapped text are apart, in px. */
const LINE_MAX = 17;

/**
 * Five moments: the start, the end, two events and a moment between two events. Events of rare
 * kinds are as likely to be chosen as those of common ones. A run with branches is visited again
 * with one selected.
 * @param {RunRecord} run
 * @param {Pick} pick
 * @param {number[]} more further ticks to visit, at which the messages of all events are read
 * @returns {Visit[]}
 */
function visitsOf(run, pick, more) {
  /** @type {<T>(all: T[]) => T} */
  const oneOf = (all) =>
    all[
      Math.floor((all.length * (64 * pick(...Array(64).keys()) + pick(...Array(64).keys()))) / 4096)
    ];
  const kinds = [...new Set(run.events.map(({ kind }) => kind))];
  const someEvent = () => oneOf(run.all(pick(...kinds)));
  /** @type {<T>(count: number, make: () => T | null | undefined) => T[]} */
  const some = (count, make) =>
    [...new Set(Array.from({ length: count }, make))].flatMap((one) => one ?? []);
  const [one, other, third] = [0, 1, 2].map(() => someEvent()?.tick ?? 0);
  const next = run.events.find(({ tick }) => tick > third)?.tick ?? run.end;
  const visits = [0, one, other, Math.floor((third + next) / 2), run.end, ...more].map((tick) => {
    const nodes = some(SAMPLE.nodes, () =>
      oneOf([...Array(run.nodes.length + run.clients).keys()]),
    );
    const flying = oneOf(run.inFlight(tick))?.id;
    const messages = [flying ?? [], some(SAMPLE.messages - 1, () => someEvent()?.message)].flat();
    if (more.includes(tick))
      messages.push(
        ...run.events.flatMap((event) => (event.tick === tick ? (event.message ?? []) : [])),
      );
    /** @type {Visit['selection'][]} */
    const selections = [null, { kind: 'node', id: nodes[0] }];
    if (messages.length > 0) selections.push({ kind: 'message', id: messages[0] });
    const rows = some(SAMPLE.events, () => someEvent()?.row);
    return { tick, selection: pick(...selections), size: pick(0, 1, 2, 3), nodes, messages, rows };
  });
  if (run.algorithm !== 'om' || Number(run.settings.m) < 2 || run.settings.rule === 'flat')
    return visits;
  const inBranches = visits.slice(1).map((visit) => {
    const branch = [0];
    for (
      let depth = pick(1, 1, 2, 3);
      depth > 0 && branch.length <= Number(run.settings.m);
      depth--
    )
      branch.push(oneOf(run.nodes.filter((node) => !branch.includes(node))));
    return { ...visit, branch };
  });
  return [...visits, ...inBranches];
}

/**
 * The texts of a picture that no oracle has taken. The lines of a wrapped text become one passage.
 * @param {string} view
 * @param {Mark[]} marks
 * @param {number} tick
 */
function passagesIn(view, marks, tick) {
  /** @type {Passage[]} */
  const passages = [];
  marks.forEach((mark, i) => {
    const { text, style, x, y, isTaken, data } = mark;
    if (text === undefined || isTaken) return;
    const above = marks[i - 1];
    const isWrapped =
      above?.text && !above.isTaken && above.style === style && above.x === x && y > above.y;
    if (isWrapped && y - above.y <= LINE_MAX) passages[passages.length - 1].text += ` ${text}`;
    else passages.push({ view, text, tick, mark, node: data.node, message: data.message });
  });
  return passages;
}

/**
 * @param {SentenceOracle[]} oracles
 * @param {string} text
 * @param {number} start
 * @returns the oracle with the longest match at `start`; of equally long ones the first
 */
function longestMatch(oracles, text, start) {
  let best = null;
  for (const oracle of oracles) {
    oracle.pattern.lastIndex = start;
    const match = oracle.pattern.exec(text);
    if (match && match[0].length > (best?.match[0].length ?? 0)) best = { oracle, match };
  }
  return best;
}

/** Collects the false claims of many scenarios, and the oracles that they have reached. */
export function createChecker() {
  /** @type {Map<Oracle, Set<string>>} with the scenarios that have reached each */
  const reached = new Map();
  /** @type {(oracle: Oracle, run: RunRecord) => unknown} */
  const reach = (oracle, { scenario }) =>
    reached.set(oracle, (reached.get(oracle) ?? new Set()).add(scenario));
  /** @type {Map<string, { count: number, example: string }>} by oracle */
  const failures = new Map();

  /**
   * Reads a passage from left to right.
   * @param {SentenceOracle[]} oracles
   * @param {Passage} passage
   * @param {RunRecord} run
   * @param {Fail} fail
   */
  function checkPassage(oracles, passage, run, fail) {
    const { view, text } = passage;
    const context = { ...passage, run };
    for (let start = 0; start < text.length;) {
      const found = longestMatch(oracles, text, start);
      if (!found) {
        const kind = text.slice(start, start + 36).replace(/[\d.]+/g, '#');
        return fail(`no oracle in ${view}: ${kind}`, `“${text.slice(start)}”`);
      }
      const { oracle, match } = found;
      start += match[0].length + 1;
      if (!oracle.isTrue) continue;
      reach(oracle, run);
      const values = oracle.parsers.map((parse, i) => match[i + 1] && parse(match[i + 1]));
      if (oracle.isTrue(context, ...values)) continue;
      const about = inspect({ ...passage, text: undefined, mark: undefined }, { breakLength: 200 });
      fail(oracle.name, `“${match[0]}” ${about}`);
    }
  }

  /**
   * @param {Oracle[]} oracles
   * @param {Moment} moment
   * @param {RunRecord} run
   * @param {Fail} fail
   */
  function checkMoment(oracles, moment, run, fail) {
    for (const oracle of oracles.filter((one) => 'check' in one)) {
      oracle.check(moment, run, (actual, expected, what = '') => {
        reach(oracle, run);
        if (isDeepStrictEqual(actual, expected)) return;
        fail(oracle.name, `${what} shows ${inspect(actual)}, but is ${inspect(expected)}`);
      });
    }
    const pictures = Object.entries(moment.pictures);
    for (const [view, marks] of pictures) {
      const coloured = marks.filter((one) => !one.isTaken && !one.text && one.style.includes('.'));
      for (const { style } of coloured) fail(`no oracle in ${view}: ${style.split('.')[0]}`, style);
    }
    const sentences = oracles.filter((one) => 'pattern' in one);
    const passages = [
      ...(moment.tick === run.end ? moment.story : []),
      ...moment.passages,
      ...pictures.flatMap(([view, marks]) => passagesIn(view, marks, moment.tick)),
    ];
    for (const passage of passages)
      checkPassage(sentences, { ...passage, branch: moment.branch }, run, fail);
  }

  return {
    reached,

    /**
     * @param {string} scenario
     * @param {Oracle[]} oracles
     * @param {number[]} [ticks] to visit besides the random moments
     */
    check(scenario, oracles, ticks = []) {
      const run = recordOf(scenario);
      const visit = open(scenario);
      // The digest chooses the moments, so a scenario that is checked by itself gets the same ones.
      const pick = chooser(parseInt(run.report.digest.slice(0, 7), 16));
      for (const one of visitsOf(run, pick, ticks)) {
        const where = `${scenario}&at=${one.tick}us ${JSON.stringify(one.selection)} ${one.branch ?? ''}`;
        try {
          checkMoment(oracles, visit(one), run, (oracle, claim) => {
            const { count = 0, example = '' } = failures.get(oracle) ?? {};
            const own = `${claim}\n    ${where}`;
            const isShorter = count === 0 || own.length < example.length;
            failures.set(oracle, { count: count + 1, example: isShorter ? own : example });
          });
        } catch (cause) {
          throw new Error(where, { cause });
        }
      }
    },

    /** Describes the failures since the last call, with the shortest example for each oracle. */
    takeFailures() {
      const lines = [...failures]
        .sort(([, a], [, b]) => b.count - a.count)
        .map(([oracle, { count, example }]) => `${count} × ${oracle}\n    ${example}`);
      failures.clear();
      return lines;
    },
  };
}

// The state of a network at t as an observer sees it: do all honest peers hold the same version of
// every item, how far have the items spread, do all chains end in the same block, what is final?
// This only compares; after the end of a run the verdicts of the core count.

import { settlementOf } from './settlement.js';

/** @import { Network } from '../trace/network.js' */
/** @import { Run } from '../app/store.js' */
/** @import { Item } from '../trace/items.js' */

/**
 * @typedef {object} NetworkVerdict
 * @property {string} name
 * @property {'held' | 'violated' | 'undecided' | 'vacuous'} tone
 * @property {'agreement' | 'decisions' | 'finals' | 'coverage' | 'decided' | 'heads'
 *   | 'confirmed' | 'once' | 'validity'} what
 * @property {number} part
 * @property {number} whole the whole amount, if the verdict is a count
 */
/** @typedef {{ cells: number, all: number, unanimous: number, split: number,
 * items: number }} Held `cells` of `all` are filled; `unanimous` counts the items that every peer
 * holds in the same version */

/** @param {Run} run @returns {Network} */
const netOf = ({ index }) => /** @type {Network} */ (index.network);

/** @param {Run} run @param {number} t @returns {Item[]} the items made up to t */
export function madeBy({ index }, t) {
  const { items } = index;
  return items ? items.list.slice(0, items.madeBy(t)) : [];
}

/** @param {Run} run @param {number} t @returns {boolean} whether the second phase has begun */
export function settling({ trace }, t) {
  const phase = trace.header.network?.phase ?? null;
  return phase !== null && t >= phase;
}

/**
 * The last result, because several parts of the page need the same moment.
 * @type {WeakMap<Network, {t: number, held: Held}>}
 */
const counted = new WeakMap();

/** @param {Run} run @param {number} t @returns {Held} by the honest peers */
export function heldAt(run, t) {
  const net = netOf(run);
  const known = counted.get(net);
  if (known?.t === t) return known.held;
  const held = countHeld(run, t);
  counted.set(net, { t, held });
  return held;
}

/** @param {Run} run @param {number} t @returns {Held} */
function countHeld(run, t) {
  const net = netOf(run);
  const made = madeBy(run, t);
  const held = { cells: 0, all: made.length * net.loyal.length, unanimous: 0, split: 0,
    items: made.length };
  for (const item of made) {
    const values = valuesOf(run, t, item, (node) =>
      run.index.items?.held(t, node, item.place)?.value ?? null);
    held.cells += values.count;
    if (values.different > 1) held.split++;
    else if (values.count === net.loyal.length) held.unanimous++;
  }
  return held;
}

/**
 * @param {Run} run
 * @param {number} t
 * @param {Item} item
 * @param {(node: number) => number | null} of
 */
function valuesOf(run, t, item, of) {
  const values = netOf(run).loyal.map(of).filter((value) => value !== null);
  return { count: values.length, different: new Set(values).size };
}

/** The result of the second phase. @param {Run} run @param {number} t */
export function decidedAt(run, t) {
  const net = netOf(run);
  const phase = run.trace.header.network?.phase ?? run.trace.header.ticks;
  const asked = madeBy(run, phase);
  // What peers hold at the end of a vote that did not finish is no decision.
  const unfinished = new Set(run.report.instances
    ?.filter(({ verdict }) => verdict?.termination !== 'reached').map(({ payment }) => payment));
  const found = { items: asked.length, agreed: 0, split: 0 };
  for (const item of asked) {
    const isOver = t >= run.trace.header.ticks && !unfinished.has(item.id);
    const seen = net.unanimous(t, item.id) || isOver;
    const settled = (/** @type {number} */ node) =>
      settlementOf(run)?.settled(t, node, item.place)?.value ?? null;
    // With oral messages each peer first decides about each of the others, then about the payment.
    const values = valuesOf(run, t, item, (node) => (run.trace.header.network?.decisionsInReport
      ? settled(node) : net.decided(t, node, item.id) ?? (seen ? settled(node) : null)));
    if (values.different > 1) found.split++;
    else if (values.count === net.loyal.length) found.agreed++;
  }
  return found;
}

/**
 * The state of the honest peers' chains.
 * @param {Run} run
 * @param {number} t
 * @returns {{ same: number, peers: number, height: number }}
 */
export function headsAt(run, t) {
  const { chain } = run.index;
  const { loyal } = netOf(run);
  if (!chain) return { same: 0, peers: loyal.length, height: 0 };
  const best = chain.best(t);
  return { same: loyal.filter((node) => chain.head(t, node) === best).length,
    peers: loyal.length, height: chain.heightOf(best) };
}

/**
 * @param {Run} run
 * @param {number} t
 * @returns {number} how many payments are in the chain of most peers in both versions
 */
export function twiceAt({ index: { chain } }, t) {
  return chain ? chain.twice(chain.best(t)).size : 0;
}

/**
 * What is final at every honest peer, whether two of them have different final versions, and how
 * often a final payment was reversed.
 * @param {Run} run
 * @param {number} t
 */
export function finalsAt(run, t) {
  const { index } = run;
  const { loyal, reversals } = netOf(run);
  const made = madeBy(run, t);
  const found = { items: made.length, final: 0, split: 0, reversed: reversals(t) };
  for (const item of made) {
    const values = loyal.map((node) => index.items?.settled(t, node, item.place)?.value ?? null)
      .filter((value) => value !== null);
    if (new Set(values).size > 1) found.split++;
    else if (values.length === loyal.length) found.final++;
  }
  return found;
}

/**
 * @param {boolean} broken
 * @param {boolean} whole
 * @param {number} items
 * @returns {NetworkVerdict['tone']}
 */
const toneOf = (broken, whole, items) =>
  (items === 0 ? 'vacuous' : broken ? 'violated' : whole ? 'held' : 'undecided');

/**
 * The verdicts from the rows, and after the end of the run those of the core.
 * @param {Run} run
 * @param {number} t
 * @returns {NetworkVerdict[]}
 */
export function networkVerdictsAt(run, t) {
  if (!run.report.verdict) return [];
  const verdicts = seenAt(run, t);
  const { agreement, termination } = run.report.verdict;
  if (t < run.trace.header.ticks) return verdicts;
  return verdicts.map((verdict) => {
    if (verdict.name === 'agreement'
      && verdict.tone !== 'vacuous') return { ...verdict, tone: agreement };
    return verdict.name !== 'termination' ? verdict
      : { ...verdict, tone: termination === 'reached' ? 'held' : 'violated' };
  });
}

/** The verdicts from the rows alone.
 * @param {Run} run @param {number} t @returns {NetworkVerdict[]} */
export function seenAt(run, t) {
  const verdict =
    (/** @type {NetworkVerdict['what']} */ what, /** @type {NetworkVerdict['tone']} */ tone,
    /** @type {number} */ part, /** @type {number} */ whole) =>
    ({ name: NAMES[what] ?? what, what, tone, part, whole });
  if (run.index.chain && (!run.trace.header.network?.then || settling(run, t))) {
    const { same, peers } = headsAt(run, t);
    const { items, final, split, reversed } = finalsAt(run, t);
    const heads = verdict('heads', same === peers ? 'held' : 'undecided', same, peers);
    if (netOf(run).list.length === 0) return [heads];
    return [
      verdict('finals', toneOf(split > 0 || reversed > 0, final === items, items), final, items),
      heads,
      ...onceVerdict(run, t, verdict),
      verdict('confirmed', items > 0 && final === items ? 'held' : 'undecided', final, items),
    ];
  }
  if (settling(run, t)) {
    const { items, agreed, split } = decidedAt(run, t);
    return [
      verdict('decisions', toneOf(split > 0, agreed === items, items), agreed, items),
      ...validityVerdict(run, t, verdict),
      verdict(
        'decided', items > 0 && agreed === items ? 'held' : 'undecided', agreed + split, items),
    ];
  }
  const { cells, all, unanimous, split, items } = heldAt(run, t);
  // Peers that still have to decide may end up with one version.
  const broken = split > 0 && !run.trace.header.network?.then;
  return [
    verdict('agreement', toneOf(broken, unanimous === items, items), unanimous, items),
    verdict('coverage', all > 0 && cells === all ? 'held' : 'undecided', cells, all),
  ];
}

/** The place of each verdict in the row. @type {Record<string, string>} */
const NAMES = { decisions: 'agreement', finals: 'agreement', decided: 'termination' };

/** Whether the chain of most peers pays an item in both versions. Only for runs in which some chain
 * does.
 * @param {Run} run @param {number} t
 * @param {(what: NetworkVerdict['what'], tone: NetworkVerdict['tone'], part: number, whole: number)
 * => NetworkVerdict} verdict */
function onceVerdict(run, t, verdict) {
  if (!run.index.chain?.clashes.length) return [];
  const twice = twiceAt(run, t);
  return [verdict('once', twice > 0 ? 'violated' : 'held', twice, madeBy(run, t).length)];
}

/** Whether they agree on the right version. Only the core can say that, at the end.
 * @param {Run} run @param {number} t
 * @param {(what: NetworkVerdict['what'], tone: NetworkVerdict['tone'], part: number, whole: number)
 * => NetworkVerdict} verdict */
function validityVerdict({ report, trace }, t, verdict) {
  if (!report.verdict || t < trace.header.ticks) return [verdict('validity', 'undecided', 0, 0)];
  return [verdict('validity', report.verdict.validity, 0, 0)];
}

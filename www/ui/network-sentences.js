// The sentences above the animation of a network: what happens now, and how the run ended.

import { nodeNamesOf } from './node-names.js';
import { failureText } from './program-failure.js';
import { networkNarrationAt } from '../explain/network-narration.js';
import { namesIn } from '../explain/network-facts.js';
import { confirmedAt, countItems, headsAt, heldAt, settling } from '../trace/network-counts.js';
import { strings } from '../i18n/strings.js';
import { itemName } from './item-names.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Network } from '../trace/network.js' */
/** @import { NetFacts } from '../explain/network-facts.js' */

const words = strings.network;

/** @param {Run} run @returns {Network} */
const netOf = ({ index }) => /** @type {Network} */ (index.network);

/** @param {NetFacts} facts @returns {NetFacts} with the name of the second phase as text */
const spoken = (facts) => ({ ...facts, then: words.thenLow(facts.then) });

/** @param {Run} run @param {import('../explain/event-facts.js').Facts} facts @returns {string} */
export function networkEvent(run, facts) {
  return words.event(spoken(/** @type {NetFacts} */ (facts)), nodeNamesOf(run.trace.header));
}

/** @param {Run} run @param {number} bad how many peers are faulty
 * @returns {string} what to look for, before the first message */
export function networkIntroduction(run, bad) {
  const { header } = run.trace;
  const { peers, blocksOnly, list } = netOf(run);
  if (blocksOnly) return words.lotteryIntroduction(peers, bad);
  const conflict = list.some(({ versions }) => versions.length > 1);
  return words.gossipIntroduction(peers, bad, header.clients, conflict);
}

/**
 * @param {Run} run @param {number} t @param {number | null} followed an item
 * @param {boolean} [hideTraitors]
 * @returns {{ kicker: string, sentence: string }}
 */
export function networkSentence(run, t, followed, hideTraitors = false) {
  const net = netOf(run);
  const { header } = run.trace;
  const off = Array.from({ length: header.n }, (_, id) => id).filter((id) => net.offline(t, id));
  const then = header.network?.then;
  const what =
    then && settling(run, t) ? words.then(then) : net.blocksOnly ? words.lottery : words.gossip;
  return {
    kicker: words.kicker(what, t, off.length),
    sentence: sentenceAt(run, t, followed, hideTraitors),
  };
}

/** @param {Run} run @param {number} t @param {number | null} followed
 * @param {boolean} hideTraitors @returns {string} */
function sentenceAt(run, t, followed, hideTraitors) {
  const narration = networkNarrationAt(run, t, followed);
  switch (narration.kind) {
    case 'event':
      return networkEvent(run, narration.facts);
    case 'heads': {
      const tell = hideTraitors ? words.tellHeadsHidden : words.tellHeads;
      return tell(narration.same, narration.peers, narration.height);
    }
    case 'wave': {
      const name = itemName(namesIn(run.trace.header), narration.item);
      if (!narration.made) return words.tellBefore(name);
      return (
        words.tellWave(name, narration.got, netOf(run).peers, narration.counts) +
        (hideTraitors ? '' : words.tellSettled(narration.settled))
      );
    }
    default:
      return words.tellQuiet(narration.links);
  }
}

/** @param {Run} run @returns {string} how it ended */
export function networkEnding(run) {
  if (!run.report.verdict) return failureText(run);
  const { header } = run.trace;
  const { ticks } = header;
  const net = netOf(run);
  const over = Math.min(ticks, header.network?.phase ?? ticks);
  const { cells, all } = heldAt(run, over);
  const items = net.list.length;
  const unanimous = countItems(run, over, 'convergence', 'held');
  const gossip = net.blocksOnly ? '' : words.endGossip(cells, all, unanimous, items);
  const then = header.network?.then;
  if (run.index.chain) {
    const { same, peers, height } = headsAt(run, ticks);
    return `${gossip} ${words.endLottery(same, peers, height)}${words.endFinal(
      confirmedAt(run, ticks),
      items,
      net.reversals(ticks),
    )}${words.endTwice(run.report.measures.contradictions ?? 0)}${words.endShop(
      run.index.ledger?.lost(ticks) ?? 0,
    )}`.trim();
  }
  if (!then || !settling(run, ticks)) return gossip;
  return gossip + words.endThen(then, countItems(run, ticks, 'agreement', 'held'), items);
}

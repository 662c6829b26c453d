// The Story of a lottery, and the headline.

import { ticksIn } from '../../record.js';
import { areNodes, fact, labels, sentence } from '../oracle.js';
import {
  claim,
  forkOf,
  hasFork,
  hasMerchant,
  isIn,
  isManual,
  isShare,
  isSwitch,
  isValid,
  longestVersions,
  lotteryOf,
  publicEnds,
  placeOf,
  selfishLead,
  sum,
  SWITCH,
} from './lottery.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Block, Lottery } from './lottery.js' */

const PAYMENT = '[the payment|payment {number}]';
const NEVER_PUBLISHES = 'This kind of attacker never publishes its blocks.';

/** @param {RunRecord} run */
const keepsBlocks = ({ settings }) => ['withhold', 'silent'].includes(settings.strategy);

/**
 * "The payment" presupposes that there is only one.
 * @param {Lottery} lottery
 * @param {number} [number]
 */
const paymentOf = ({ payments }, number) =>
  payments[number ? number - 1 : payments.length === 1 ? 0 : -1];

/** @param {RunRecord} run */
const attackersAtStart = (run) => run.nodes.filter((node) => run.followsStrategy(0, node));

/** @type {(run: RunRecord, share: number) => boolean} */
const isAttackersShare = (run, share) =>
  isShare(share, sum(attackersAtStart(run).map((node) => lotteryOf(run).powers[node])));

/** @type {(context: { run: RunRecord, tick: number }, node: number, block: Block) => boolean} */
const hasJustWon = ({ run, tick }, node, block) =>
  block.miner === node && block.tick === tick && lotteryOf(run).isWon(block);

/** @type {(...args: [...Parameters<typeof hasJustWon>, first: Block]) => unknown} */
const hasJustForked = (context, node, block, first) =>
  hasJustWon(context, node, block) &&
  first.row < block.row &&
  first.chain.at(-2) === block.chain.at(-2);

/**
 * The chains of the correct miners in the end. They are the honest ones only if none has crashed.
 * @param {RunRecord} run
 * @param {string} word
 */
function finalChains(run, word) {
  const isOff = run.faulty.some((node) => !run.everChosen.includes(node));
  return word === 'honest' && isOff
    ? null
    : run.correct.map((node) => lotteryOf(run).head(run.end, node));
}

/**
 * The tick since which the chains of all correct miners have had a version of a payment, if they have
 * it in the end.
 * @type {(run: RunRecord, id: string, version: string) => number | undefined}
 */
function settledSince(run, id, version) {
  const { head } = lotteryOf(run);
  const ticks = [...new Set(run.all('head', 'reorganise').map(({ tick }) => tick))];
  const isOpen = (/** @type {number} */ tick) =>
    run.correct.some((node) => placeOf(head(tick, node), id)?.version !== version);
  return ticks[ticks.findLastIndex(isOpen) + 1];
}

/** @param {Block[]} heads */
const largestGroup = (heads) =>
  Math.max(...heads.map((head) => heads.filter((one) => one === head).length));

/**
 * The payments for which the merchant has shipped, and about which a longest correct chain disagrees
 * with the merchant's own.
 * @param {RunRecord} run
 */
const disputedPayments = (run) =>
  run
    .all('ship')
    .map(({ subject }) => subject)
    .filter((id) =>
      longestVersions(run, run.end, id).some(
        (version) => (version === 'a') === lotteryOf(run).isUnpaid(run.end, id),
      ),
    );

/**
 * A sentence about a disputed payment.
 * @param {string} pattern
 * @param {(versions: (string | undefined)[], isUnpaid: boolean) => boolean} isTrue gets the versions in the
 *   longest correct chains, and what the merchant's own chain says
 */
const dispute = (pattern, isTrue) =>
  claim(pattern, ({ run, lottery }, number) => {
    const id = paymentOf(lottery, number);
    return (
      disputedPayments(run).includes(id) &&
      isTrue(longestVersions(run, run.end, id), lottery.isUnpaid(run.end, id))
    );
  });

const start = [
  ...labels('The longest chain wins.'),
  claim(
    'A lottery (proof of work) decides who mines the next block, and the longest chain wins.',
    ({ run }) => run.all('win').length === 0 && !isManual(run),
  ),
  claim(
    'You choose who mines the next block, and the longest chain wins.',
    ({ run, lottery }) =>
      isManual(run) &&
      lottery.blocks.slice(1).every((one) => lottery.choiceOf(one) || !lottery.isWon(one)),
  ),
  claim(
    'The attacker {tries to spend a coin twice|withholds blocks to make its rivals’ blocks stale}.',
    ({ run }, aim) =>
      attackersAtStart(run).length > 0 &&
      run.settings.strategy === (aim.startsWith('tries') ? 'private' : 'selfish'),
  ),
  claim('This run has an attacker.', ({ run }) => attackersAtStart(run).length === 1),
  claim('Each mines on its own.', ({ lottery }) => lottery.pool(0).length === 0),
  fact('no hash power is shown if the user chooses the winners', (moment, run, expect) => {
    if (!isManual(run)) return;
    const marks = moment.pictures.stage.filter((mark) => mark.text);
    const texts = [...moment.passages, ...moment.story, ...marks].map(({ text = '' }) => text);
    expect(
      texts.filter((text) => /hash power|block time|lucky/i.test(text)),
      [],
    );
    expect(marks.filter(({ text }) => text?.includes('%')).length, 0, 'shares on the stage');
  }),
  claim('It controls {node}.', ({ run }, node) => areNodes([node], attackersAtStart(run))),
  claim('{nodes} are attackers.', ({ run }, nodes) => areNodes(nodes, attackersAtStart(run))),
  claim('It controls {nodes}, which form a pool.', ({ lottery }, nodes) =>
    areNodes(nodes, lottery.pool(0)),
  ),
  claim('{node} mines for the whole pool.', ({ lottery }, node) => lottery.pool(0)[0] === node),
  claim(
    'The attacker has {percent} of the hash power[ and {tries to spend a coin twice|withholds blocks to make its rivals’ blocks stale}|].',
    ({ run }, share, aim) =>
      isAttackersShare(run, share) &&
      (!aim || run.settings.strategy === (aim.startsWith('tries') ? 'private' : 'selfish')),
  ),
  claim(
    'Together they have {percent} of the hash power, but each mines on its own.',
    ({ run, lottery }, share) => isAttackersShare(run, share) && lottery.pool(0).length === 0,
  ),
  claim(NEVER_PUBLISHES, ({ run, lottery }) => {
    const isSentInAttack = (/** @type {Block} */ { sent, miner }) =>
      sent < Infinity && [sent - 1, sent].every((tick) => run.followsStrategy(tick, miner));
    return keepsBlocks(run) && !lottery.blocks.filter(lottery.isOfAttacker).some(isSentInAttack);
  }),
  fact('the Story says so if the attackers never publish', ({ story }, run, expect) => {
    const [first, last] = [story[0].text, story[story.length - 1].text];
    expect(first.includes(NEVER_PUBLISHES), keepsBlocks(run) && attackersAtStart(run).length > 0);
    expect(last.includes(NEVER_PUBLISHES), keepsBlocks(run) && last.includes('still secret'));
  }),
];

const blocks = [
  claim(
    '{node} was chosen to win block {block}[ for the pool of {node}|].',
    (context, node, block, miner = node) => {
      const win = context.lottery.choiceOf(block);
      Object.assign(context, { event: win });
      return win?.node === node && win?.tick === context.tick && block.miner === miner;
    },
  ),
  claim(
    '[The pool of {node}|{node}] was told to publish its secret chain.',
    (context, member, miner) => {
      const { run, lottery, tick } = context;
      const event = run
        .at(tick, 'publish')
        .find(({ node, peer }) => node === (peer === node ? miner : member));
      Object.assign(context, { event });
      const own = lottery.mined(tick).filter((block) => block.miner === event?.peer);
      // A block that was sent while all others were offline is still unknown to them.
      const arrived = run.upTo(tick - 1, 'arrive').filter((one) => one.messageKind === 'block');
      const isUnknown = (/** @type {Block} */ block) =>
        arrived.every(({ subject }) => !isIn(block, lottery.block(subject)));
      return own.some((block) => lottery.isSecret(tick - 1, block) || isUnknown(block));
    },
  ),
  claim('{node} won block {block}.', hasJustWon),
  claim(
    '{node} kept its new block {block} secret.',
    (context, node, block) =>
      hasJustWon(context, node, block) && context.lottery.isSecret(context.tick, block),
  ),
  claim(
    '{node} got a head start [of one secret block (block {block})|of {number} secret blocks].',
    ({ lottery, tick }, node, block, count = 1) => {
      const given = lottery.blocks.filter((one) => one.miner === node && !lottery.isWon(one));
      return (
        given.length === count &&
        given[0] === (block ?? given[0]) &&
        given.every((one) => one.tick === tick && lottery.isSecret(tick, one))
      );
    },
  ),
  claim(
    '{node} had not yet heard of block {block}, so its block {block} forked the chain.',
    (context, node, first, block) => {
      const { run, lottery } = context;
      const isKnown = run
        .all(run.settings.network === 'p2psimpy' ? 'handle' : 'arrive')
        .filter((one) => one.node === node && one.row < block.row && one.messageKind === 'block')
        .some(({ subject }) => lottery.block(subject) === first);
      return hasJustForked(context, node, block, first) && !isKnown && first.miner !== node;
    },
  ),
  claim(
    '{node} put its block {block} at the same height as block {block}, so the chain forked.',
    hasJustForked,
  ),
  claim('{node} published its secret chain up to block {block}.', (context, node, block) => {
    const { lottery, tick } = context;
    const sent = lottery.blocks.filter((one) => one.miner === node && one.sent === tick);
    return (
      sent.includes(block) &&
      sent.every(({ height }) => height <= block.height) &&
      block.chain.some(
        (/** @type {Block} */ one) => one.tick < tick && lottery.isSecret(tick - 1, one),
      )
    );
  }),
  claim(`{nodes} ${SWITCH}`, ({ lottery, tick }, nodes, ...said) => {
    const fitting = lottery.switches.filter(({ old, next }) => isSwitch(old, next, said));
    return fitting.some((last) => {
      const alike = fitting.filter(({ next, tick: when }) => next === last.next && when <= tick);
      const ids = new Set(alike.map(({ node }) => node));
      const areAll = Array.isArray(nodes)
        ? nodes.every((id) => ids.has(id))
        : ids.size >= nodes.length;
      return last.tick === tick && areAll;
    });
  }),
  fact('the Story reports the first race that a selfish miner loses', ({ story }, run, expect) => {
    const lost = lotteryOf(run).switches.find(
      ({ tick, node, old }) => old.miner === node && run.followsStrategy(tick, node),
    );
    if (!lost || run.settings.strategy !== 'selfish' || run.isCrashed(lost.tick, lost.node)) return;
    const words = `Miner ${lost.node} switched to`;
    const isReported = story.some(({ tick, text }) => tick === lost.tick && text.startsWith(words));
    expect(isReported, true, words);
  }),
];

const merchant = [
  claim(
    'Payment {number} is not in the merchant’s chain. It only reached {nodes}.',
    ({ run, lottery, tick }, number, nodes) => {
      const id = paymentOf(lottery, number);
      const ids = run
        .all('store')
        .filter(({ subject }) => subject === id)
        .map(({ node }) => node);
      const isMissing = !placeOf(lottery.head(tick, lottery.merchant), id);
      return isMissing && areNodes(nodes, ids) && ids.length < run.nodes.length;
    },
  ),
  claim(
    `Block {block} contains ${PAYMENT} to the merchant.`,
    ({ lottery, tick }, block, number) => {
      const id = paymentOf(lottery, number);
      const found = placeOf(block, id);
      return block.tick <= tick && found?.block === block && found?.version === 'a';
    },
  ),
  claim(
    'The merchant shipped after {number} confirmation[s|][ of payment {number}|].',
    ({ lottery, tick }, count, number) => {
      const shipment = lottery.shipment(tick, paymentOf(lottery, number));
      return shipment?.tick === tick && shipment.round === count && count >= lottery.needed;
    },
  ),
  claim(`The merchant lost ${PAYMENT}.`, (context, number) => {
    const { lottery, tick } = context;
    const id = paymentOf(lottery, number);
    const isNew = lottery.switches.some(
      (one) => one.node === lottery.merchant && one.tick === tick,
    );
    return isNew && lottery.isUnpaid(tick, id) && !lottery.isUnpaid(tick - 1, id);
  }),
  claim(`The merchant got ${PAYMENT} back.`, (context, number) => {
    const { lottery, tick } = context;
    const id = paymentOf(lottery, number);
    return !lottery.isUnpaid(tick, id) && lottery.isUnpaid(tick - 1, id);
  }),
  claim(
    'The merchant {was paid|lost a payment for a while, but was paid in the end}.',
    ({ run, lottery: { payments, isUnpaid, switches } }, how) =>
      run.all('ship').length > 0 &&
      disputedPayments(run).length === 0 &&
      !payments.some((id) => isUnpaid(run.end, id)) &&
      (how !== 'was paid') ===
        switches.some(({ tick }) => payments.some((id) => isUnpaid(tick, id))),
  ),
  claim(
    'The merchant was not paid for [its goods|{number} of {number} shipments].',
    ({ run, lottery }, unpaid = 1, shipped = 1) =>
      run.all('ship').length === shipped &&
      disputedPayments(run).length === 0 &&
      lottery.payments.filter((id) => lottery.isUnpaid(run.end, id)).length === unpaid,
  ),
  dispute(
    `In the correct miners’ longest chain, ${PAYMENT} goes to somebody other than the merchant.` +
      '[ The merchant’s own chain does not show this double spend.|]',
    (versions, isUnpaid) => !isUnpaid && versions.every((version) => version === 'b'),
  ),
  dispute(
    `The merchant’s chain shows ${PAYMENT} as received, but the correct miners’ longest chain does not.`,
    (versions, isUnpaid) => !isUnpaid && !versions.includes('a'),
  ),
  dispute(
    `The correct miners’ longest chain shows ${PAYMENT} as received, but the merchant’s chain does not.`,
    (versions, isUnpaid) => isUnpaid && versions.every((version) => version === 'a'),
  ),
  dispute(
    `The correct miners’ longest chains differ: only some of them show ${PAYMENT} as received.`,
    (versions) => versions.includes('a') && versions.some((version) => version !== 'a'),
  ),
  claim(
    'The merchant shipped no goods for {number} payment[s|], because it saw that the money went to somebody else.[ A lost sale is not a violation.|]',
    ({ run, lottery }, count) =>
      lottery.payments.filter((id) => lottery.isDiverted(run.end, id)).length === count,
  ),
  fact(
    'the Story says why the merchant has not shipped for version B',
    ({ story }, run, expect) => {
      const { payments, isDiverted } = lotteryOf(run);
      if (run.correct.length === 0) return;
      expect(
        story[story.length - 1].text.includes('went to somebody else'),
        hasMerchant(run) && payments.some((id) => isDiverted(run.end, id)),
      );
    },
  ),
  fact(
    'the Story has the shipment before the double spender publishes by itself',
    ({ story }, run, expect) => {
      if (run.settings.strategy !== 'private' || lotteryOf(run).payments.length !== 1) return;
      const [before, after] = story
        .map(({ text }) => text)
        .join(' ')
        .split('published its secret chain');
      if (after) expect(/shipped after|told to publish/.test(before), true);
    },
  ),
  claim(
    'All {honest|correct} miners settled on version {value}[ of payment {number}|] after {number} block[s|].',
    ({ run, lottery, tick }, word, version, number, count) => {
      const id = paymentOf(lottery, number);
      const made = run.all('produce').find(({ subject }) => subject === id)?.tick ?? NaN;
      const since = settledSince(run, id, version);
      return (
        finalChains(run, word) &&
        [since, run.end].includes(tick) &&
        lottery.mined(Number(since)).filter((block) => block.tick > made).length === count
      );
    },
  ),
  fact('a lottery without a merchant ends with the version that has won', (moment, run, expect) => {
    const [id] = lotteryOf(run).payments;
    if (!id || hasMerchant(run) || run.correct.length === 0) return;
    const story = moment.story.map(({ text }) => text);
    expect(
      story.filter((text) => /merchant/.test(text)),
      [],
    );
    // A version has won once all correct miners have confirmed it.
    const { head, needed } = lotteryOf(run);
    const places = run.correct.map((node) => placeOf(head(run.end, node), id));
    const isSettled = places.every(
      (one) => one?.depth >= needed && one.version === places[0].version,
    );
    expect(/miners settled on/.test(String(story.at(-1))), isSettled, story.at(-1));
  }),
];

const end = [
  claim(
    'There are no {honest|correct} miners.',
    ({ run }, word) => finalChains(run, word)?.length === 0,
  ),
  claim(
    'Nobody has won a block yet, so choose the first winner.',
    ({ run, lottery }) =>
      isManual(run) && !lottery.blocks.slice(1).some((one) => lottery.isWon(one)),
  ),
  claim('No blocks were mined.', ({ run }) => run.all('mine').length === 0),
  claim(
    'All {honest|correct} miners have the same chain, up to block {block}.',
    ({ run }, word, block) => finalChains(run, word)?.every((head) => head === block),
  ),
  claim('The {honest|correct} miners agree on all but the newest blocks.', (context, word) => {
    const heads = finalChains(context.run, word);
    if (!heads || new Set(heads).size < 2) return false;
    const shared = heads.reduce(forkOf).height;
    return (
      shared > 0 &&
      heads.every(({ height }) => height - shared < Math.max(2, context.lottery.needed))
    );
  }),
  claim(
    '[Each {honest|correct} miner has a different chain|At most {number} of the {number} {honest|correct} miners have the same chain].',
    ({ run }, each, most = 1, count, word) => {
      const heads = finalChains(run, each ?? word) ?? [];
      return (
        heads.length === (count ?? heads.length) && hasFork(heads) && largestGroup(heads) === most
      );
    },
  ),
  claim(
    'The {honest|correct} miners are on the same branch, but some lag behind.',
    ({ run }, word) => {
      const heads = finalChains(run, word) ?? [];
      return new Set(heads).size > 1 && !hasFork(heads);
    },
  ),
  claim(
    'Attackers mined {number} of {number} block[s|] in {the public chain|their longer chain, which wins once the others receive it}.',
    ({ run, lottery, tick }, count, all, which) =>
      publicEnds(lottery, tick).some((end) => {
        // A public chain that is about to be replaced says nothing about the attack's success.
        const lead = selfishLead(run, tick);
        const winner = lead && !isIn(end, lead) ? lead : end;
        return (
          (which === 'the public chain') === (winner === end) &&
          isValid(winner) &&
          winner.height === all &&
          winner.chain.filter(lottery.isOfAttacker).length === count
        );
      }),
  ),
  claim(
    'If an attacker published its longer chain, that chain would replace public blocks.',
    ({ run, lottery, tick }) =>
      lottery
        .mining(tick)
        .filter((node) => run.followsStrategy(tick, node))
        .map((node) => lottery.tip(tick, node))
        .some((tip) =>
          publicEnds(lottery, tick).some((end) => tip.height > end.height && !isIn(end, tip)),
        ),
  ),
  // The README's double spend shows that a minority can. "Win" presupposes a won race in this run.
  claim(
    'Even when all assumptions hold, an attacker with a minority of the hash power can get lucky and win.',
    ({ run }) =>
      run.settings.strategy === 'private' &&
      run.everChosen.length > 0 &&
      run.report.verdict.no_double_spend === 'violated',
  ),
  claim(
    'At the end, {number} block[ was|s were] still secret.',
    ({ lottery, tick }, count) =>
      lottery.blocks.filter((block) => lottery.isSecret(tick, block)).length === count,
  ),
  claim('The attack is still undecided.', ({ run, lottery }) => {
    const [attacker] = lottery.pool(run.end);
    const own = [lottery.tip, lottery.head]
      .flatMap((endOf) => endOf(run.end, attacker).chain)
      .filter(({ miner }) => miner === attacker);
    const isContested = own.some((block) =>
      run.correct.some((node) => !isIn(block, lottery.head(run.end, node))),
    );
    // A double spender may work on a branch of its own that has no block yet.
    const hasOwnBranch = lottery.tip(run.end, attacker) !== lottery.head(run.end, attacker);
    return run.report.limit?.code === 'race' && (isContested || hasOwnBranch);
  }),
  claim(
    'The run ends at {number} ms.',
    ({ run, tick }, ms) =>
      tick === run.end && ticksIn(ms) >= run.end && run.report.limit?.code !== 'until',
  ),
];

const headline = [
  claim(
    'The longest public chain has {number} block[s|].',
    ({ lottery, tick }, count) => lottery.longest(tick)[0].height === count,
  ),
  fact('the headline is not older than the newest public block', (moment, run, expect) => {
    const { longest } = lotteryOf(run);
    const { tick = 0 } = moment.passages.find(({ view }) => view === 'headline') ?? {};
    expect(longest(tick)[0].height, longest(moment.tick)[0].height, 'the height');
  }),
  sentence(
    'Miners do not repeat old blocks unasked, so the sides hear of each other’s chains only with the next block.',
    ({ run, tick }) => {
      // After the repair, no correct miner sends anything about blocks until it mines or receives one.
      const later = run.events.slice(run.at(tick, 'heal')[0].row);
      const aboutBlocks = later.filter(
        ({ kind, messageKind }) => kind === 'mine' || /block/.test(messageKind ?? ''),
      );
      return run.correct.every(
        (node) => aboutBlocks.find((one) => one.node === node)?.kind !== 'send',
      );
    },
  ),
  fact('the Story has times, and no rounds', ({ story }, _, expect) => {
    for (const { label = '', text } of story)
      expect(/ m?s$/.test(label) && !/\bround/.test(text), true, `${label}: ${text}`);
  }),
  fact(
    'the Story reports the first public block, and an unpaid merchant',
    (moment, run, expect) => {
      const { blocks: all, payments, isUnpaid, isOfAttacker, choiceOf } = lotteryOf(run);
      const isTold = (/** @type {string} */ words) =>
        moment.story.some(({ text }) => text.includes(words));
      const first = all.slice(1).find((block) => !isOfAttacker(block));
      if (first && run.everChosen.length === 0)
        expect(isTold(`${choiceOf(first) ? 'win' : 'won'} block ${first.name}.`), true, first.name);
      const isLoss = payments.some((id) => isUnpaid(run.end, id));
      const isCheated = isTold('was cheated');
      if (isLoss) expect(isCheated || isTold('The merchant lost'), true, 'the loss');
      const wouldRepeat = isCheated && run.all('ship').length === 1;
      if (run.correct.length === 0) return;
      const isDisputed = disputedPayments(run).length > 0;
      expect(isTold('correct miners’ longest chain'), isDisputed, 'the dispute');
      expect(isTold('was not paid'), isLoss && !wouldRepeat && !isDisputed, 'the end');
    },
  ),
];

export const oracles = [...start, ...blocks, ...merchant, ...end, ...headline];

// Compares the tables of the core on which the other oracles rely with the events.

import { fact } from '../oracle.js';
import { lotteryOf, placeOf } from './lottery.js';

export const oracles = [
  fact('the core’s tips agree with the events', ({ tick }, run, expect) => {
    const { blocks, tip, head, pool } = lotteryOf(run);
    const isUnchanged = (/** @type {{ tick: number, miner: number, row: number }} */ block) =>
      !run.events.some(
        ({ tick, row, kind, node, peer }) =>
          // If a member of a pool is chosen to win, the event's peer mines the block.
          tick === block.tick && row < block.row && (kind === 'win' ? peer : node) === block.miner,
      );
    if (tick === run.end)
      for (const block of blocks.filter((one) => one.tick > 0 && isUnchanged(one)))
        expect(tip(block.tick - 1, block.miner).name, block.chain.at(-2)?.name, block.name);
    const hasOwnBranch = (/** @type {number} */ node) =>
      run.settings.draw === 'normal' ||
      (run.settings.strategy === 'private' && pool(tick)[0] === node);
    for (const node of run.nodes.filter((one) => !hasOwnBranch(one)))
      expect(tip(tick, node).name, head(tick, node).name, `miner ${node}`);
  }),

  fact('the core’s contents of blocks agree with the events', ({ tick }, run, expect) => {
    if (tick < run.end) return;
    const { block, headBefore } = lotteryOf(run);
    for (const { messageKind, subject, fields } of run.all('send'))
      if (messageKind === 'block' && fields.payments)
        expect(
          block(subject).payments.map(([id]) => id),
          fields.payments,
          subject,
        );
    for (const { row, node, subject, value } of run.all('confirm'))
      expect(placeOf(headBefore(row, node), subject)?.version, value, `row ${row}`);
  }),

  fact('the core’s amounts agree with the events', ({ tick }, run, expect) => {
    if (tick < run.end) return;
    const { payments } = lotteryOf(run);
    const isOriginal = (/** @type {{ node: number, messageKind: string }} */ one) =>
      one.messageKind === 'item' && one.node === run.nodes.length;
    for (const { subject, value, fields, message } of run.all('send').filter(isOriginal)) {
      if (run.messages[message].faults.length > 0) continue;
      const stated = ['amount', 'balance'].map(
        (key) => run.column('payments', `${key}_${value}`)[payments.indexOf(subject)],
      );
      expect(stated, [fields.amount, fields.balance], subject);
    }
  }),
];

// The Story of gossip, and its headline.

import { areCounts, fact, isTime, sentence } from '../oracle.js';
import { letterOf, paymentsAt, versionsAt } from './payments.js';

/** @import { Event, RunRecord } from '../../record.js' */

/**
 * The share of the payments so far that the average correct node has; NaN without payments or nodes.
 * @type {(run: RunRecord, tick: number) => number}
 */
function shareAt(run, tick) {
  const versions = versionsAt(run, tick, run.correct);
  return versions.flat().length / (versions.length * run.correct.length);
}

const sentences = [
  sentence('Each node keeps the first version of a payment that it accepts.', ({ run }) => {
    const stored = run.all('store').map(({ node, subject }) => `${node} ${subject}`);
    return new Set(stored).size === stored.length;
  }),
  sentence(
    'Payment {number} had reached {number} of {number} node[s|]: {text}.',
    ({ run, tick }, number, count, all, text) => {
      const versions = versionsAt(run, tick, run.nodes)[number - 1];
      const counts = String(text)
        .split(' · ')
        .map((part) => part.split(' ×'))
        .map(([word, times]) => [letterOf(word), Number(times)]);
      return (
        count === versions.length &&
        all === run.nodes.length &&
        areCounts(Object.fromEntries(counts), versions)
      );
    },
  ),
  sentence(
    'The correct nodes [have|received] {percent} of the payments.',
    ({ run, tick }, share) => Math.abs(share - shareAt(run, tick)) < 0.00051,
  ),
  sentence(
    'The payment [has |]reached {percent} of the correct nodes.',
    ({ run, tick }, share) =>
      paymentsAt(run, run.end).length === 1 && Math.abs(share - shareAt(run, tick)) < 0.00051,
  ),
  sentence(
    'For {number} of {number} payments, every one of them ended with a copy of the same version.',
    ({ run, tick }, count, all) => {
      const versions = versionsAt(run, tick, run.correct);
      const agreed = versions.filter(
        (held) => held.length === run.correct.length && new Set(held).size === 1,
      );
      return count === agreed.length && all === versions.length;
    },
  ),
  sentence('There were no payments.', ({ run }) => paymentsAt(run, run.end).length === 0),
];

const facts = [
  fact('an entry of the Story of gossip has its time', ({ story }, _, expect) => {
    for (const { label = '', tick } of story) expect(isTime(label, tick), true, label);
  }),
  fact('the headline has the share of the payments in the picture', (moment, run, expect) => {
    const { tick = 0, text } = moment.passages.find(({ view }) => view === 'headline') ?? {};
    expect(shareAt(run, tick), shareAt(run, moment.tick), text);
  }),
  fact(
    'the Story reports the first payment, lie, forgery and silence',
    ({ story }, run, expect) => {
      const [first] = run.all('produce');
      /** @type {[Event | undefined, RegExp][]} */
      const reports = [
        [first, /(made|two versions of) payment 1/],
        [run.all('store').findLast(({ subject }) => subject === first.subject), /had reached/],
        [run.all('store').find(({ value }) => value === 't'), /stored a forged version/],
        [run.messages.find(({ isLie }) => isLie)?.events[0], /This is a lie/],
        [run.all('reject')[0], /rejected/],
        [run.all('withhold')[0], /sent nothing/],
      ];
      for (const [event, words] of reports) {
        const isReported = story.some(({ tick, text }) => tick === event?.tick && words.test(text));
        expect(isReported, Boolean(event), words.source);
      }
    },
  ),
  fact('the Story ends with what the nodes have received', ({ story }, run, expect) => {
    expect(
      /nodes received|payment reached/.test(story[story.length - 1].text),
      shareAt(run, run.end) >= 0,
    );
  }),
];

export const oracles = [...sentences, ...facts];

// The claims of free play: the toggles of a faulty node, and the words above a side of a comparison.
// tests/page/comparison.test.js checks the titles of a comparison, which need two scenarios.

import { fact, isTime, sentence, valueIn } from '../oracle.js';

/** @import { Message } from '../../record.js' */

/** @type {(text: string) => number[]} the ids of the nodes that a text names, in its order */
const nodesIn = (text) =>
  Array.from(text.matchAll(/commander|\d+/gi), ([name]) => Number(name) || 0);

/** @type {(message: Message) => string} */
const saidIn = ({ outcome, value }) => (outcome === 'withhold' ? 'nothing' : value);

/**
 * Whether the subject of a toggle names the generals through whom a report has come.
 * @param {string} subject such as "What General 2 heard from the commander"
 * @param {number[]} path from the first general to the sender
 */
function namesPath(subject, path) {
  const [last, ...earlier] = nodesIn(subject);
  return path.length < 2 || String([...earlier, last]) === String(path.slice(0, -1));
}

export const oracles = [
  fact('a toggle shows what its faulty node says', ({ toggles }, run, expect) => {
    for (const { node, round, subject, text } of toggles) {
      const [, receiver, word] = /^(.*) (\S+)$/.exec(text) ?? [];
      const sent = run.messages.filter(
        ({ from, round: own, events: [first] }) =>
          from === node &&
          own === round &&
          run.everChosen.includes(node) &&
          first.kind !== 'inject',
      );
      const said = word === 'nothing' ? word : valueIn(word, run.valueNames);
      const says = (/** @type {Message} */ one) => saidIn(one) === said;
      if (receiver === 'To all') {
        // Its value is that of the toggles below it, which are checked one by one.
        const below = toggles.filter(
          (one) => one.node === node && one.round === round && one.text !== text,
        );
        const words = new Set(below.map((one) => one.text.split(' ').at(-1)));
        expect(word, words.size > 1 ? '…' : [...words][0], `to all in round ${round}`);
        continue;
      }
      const [to] = nodesIn(receiver);
      const meant = sent.filter((one) => one.to === to && namesPath(subject, one.path));
      expect(meant.some(says), true, `node ${node}, round ${round}, ${subject}: ${text}`);
    }
  }),
  sentence('After · ended', ({ run, tick, view }) => view === 'comparison' && tick >= run.end),
  sentence(
    'After[ · ended at {time}|]',
    ({ run, tick, view }, time) =>
      view === 'comparison' && (time ? tick >= run.end && isTime(time, run.end) : tick < run.end),
  ),
  fact('the verdict of a comparison sums up the badges', ({ summary, passages }, _, expect) => {
    const badges = passages.filter(({ view }) => view === 'badge');
    const having = (/** @type {string} */ verdict) =>
      badges.filter((one) => one.verdict === verdict);
    const worst =
      ['violated', 'open', 'held', 'vacuous'].find((one) => having(one).length > 0) ?? '';
    expect(summary.verdict, worst);
    const [first, ...more] = having(worst).map(({ text }) => text.split(':')[0]);
    const several = {
      open: `${badges.length} properties`,
      held: `${first} and ${more.length} more hold`,
    }[worst];
    const isSeveral = worst === 'open' ? badges.length > 1 : more.length > 0;
    const doubleSpend = more.find((label) => label === 'A coin was spent twice');
    expect(summary.label, doubleSpend ?? ((isSeveral && several) || first));
  }),
];

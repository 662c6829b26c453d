// The Story of Ben-Or, and its headline. Each node counts its own rounds, so they overlap in time.

import { GROUP, groupAt, ofAllVotes } from '../neighbours/story.js';
import { decisionAt, runningAt, valuesAt } from '../neighbours/vote.js';
import { areCounts, fact, isTime, labels, sentence } from '../oracle.js';
import { happened } from '../shared/events.js';

/** @import { RunRecord } from '../../record.js' */

/**
 * The kinds of events that have a round, each with the words by which the Story reports it.
 * @type {Record<string, RegExp>}
 */
const WORDS = {
  toss: /tossed/,
  decide: /decided \w in/,
  withhold: /sent nothing/,
  lose: /was lost/,
  drop: /was dropped/,
  delay: /was delayed/,
  duplicate: /was duplicated/,
  inject: /was injected/,
  alter: /was changed/,
};

/**
 * For each event with a round that an entry reports, the rounds that this event may have.
 * @type {(run: RunRecord, entry: { tick: number, text: string }) => number[][]}
 */
function roundsIn(run, { tick, text }) {
  const named = Array.from(text.matchAll(/in round (\d+)/gi), ([, round]) => [Number(round)]);
  const events = Object.keys(WORDS)
    .filter((kind) => WORDS[kind].test(text))
    .map((kind) => run.at(tick, kind));
  const lies = run.messages.filter(
    ({ isLie, departed }) => isLie && (departed === tick || departed === 0),
  );
  const reported = [...events, ...(/ lied: /.test(text) ? [lies] : [])];
  return [...named, ...reported.map((some) => some.map(({ round }) => round))];
}

const sentences = [
  ...labels(
    'In each round, a node proposes a value if it has heard that value often enough.',
    'If it receives too few such proposals, it tosses a coin.',
  ),
  sentence(
    '{node} tossed a coin in round {number} and got {value}.',
    (context, node, round, value) => happened(context, 'toss', { node, round, value }),
  ),
  sentence('{node} decided {value} in round {number}.', (context, node, value, round) =>
    happened(context, 'decide', { node, round, value }),
  ),
  sentence(`Now the ${GROUP} hold {counts}[.|,]`, (context, group, counts) => {
    const { run, tick } = context;
    context.group = groupAt(run, tick, group);
    const values = valuesAt(run, tick, context.group);
    return values.length > 0 && areCounts(counts, values);
  }),
  sentence(
    `All ${GROUP} [agree on {value}|agreed on {value} after {number} round[s|]].`,
    ({ run, tick }, group, value, valueAfter, rounds) => {
      const nodes = groupAt(run, tick, group);
      const decisions = run.all('decide').filter(({ node }) => nodes.includes(node));
      return (
        nodes.length > 0 &&
        nodes.every((node) => decisionAt(run, tick, node) === (value ?? valueAfter)) &&
        (!valueAfter || rounds === Math.max(...decisions.map(({ round }) => round)))
      );
    },
  ),
];

const facts = [
  fact('an entry has the round of its event, or else its time', ({ story }, run, expect) => {
    for (const { label = '', tick, text } of story) {
      const rounds = roundsIn(run, { tick, text });
      const round = Number(label.match(/^round (\d+)$/)?.[1]);
      // A violation has the round of the decision that causes it.
      if (round && /^\w+ is violated/.test(text))
        rounds.push(run.at(tick, ...Object.keys(WORDS)).map((event) => event.round));
      const fits =
        rounds.length > 0 ? rounds.every((some) => some.includes(round)) : isTime(label, tick);
      expect(fits, true, `${label}: ${text}`);
    }
  }),
  fact('the headline has the values and decisions of the picture', (moment, run, expect) => {
    /** @param {number} tick */
    function stateAt(tick) {
      const nodes = runningAt(run, tick);
      const decided = nodes.filter((node) => decisionAt(run, tick, node)).length;
      return { values: valuesAt(run, tick, nodes).sort().join(''), decided };
    }
    const { tick = 0, text } = moment.passages.find(({ view }) => view === 'headline') ?? {};
    if (stateAt(moment.tick).values) expect(stateAt(tick), stateAt(moment.tick), text);
  }),
  fact('the Story reports the first coin, silence and decision', ({ story }, run, expect) => {
    const decision = run.all('decide').find(({ tick, node }) => !run.isByzantine(tick, node));
    for (const event of [run.all('toss')[0], run.all('withhold')[0], decision].filter(
      (one) => !!one,
    )) {
      const entry = story.find(({ text }) => WORDS[event.kind].test(text));
      expect(entry?.tick, event.tick, event.kind);
    }
  }),
  fact('the Story ends with the common decision', ({ story }, run, expect) => {
    const haveDecided = run.correct.every((node) => decisionAt(run, run.end, node));
    const values = new Set(run.all('decide').map(({ value }) => value));
    if (run.correct.length > 0 && haveDecided && values.size === 1)
      expect(/nodes agreed? on/.test(story[story.length - 1].text), true);
  }),
];

export const oracles = [...ofAllVotes, ...sentences, ...facts];

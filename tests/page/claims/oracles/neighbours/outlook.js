// What the end of a vote's Story says about the choices of the model.

import { fact, sentence } from '../oracle.js';
import {
  countsOwnVote,
  followsRule,
  hasNoise,
  isSync,
  neighboursOf,
  turnsOf,
  valuesAt,
} from './vote.js';

/** @import { RunRecord } from '../../record.js' */

/** @param {RunRecord} run */
const haveAgreed = (run) => new Set(valuesAt(run, run.end, run.correct)).size === 1;

export const oracles = [
  sentence(
    'This run has noise: on each turn, a node has a {percent} chance of adopting a random value.',
    ({ run }, chance) => chance === Number(run.settings.noise),
  ),
  sentence(
    'With noise, no result counts as final, so the verdicts stay open.',
    ({ run }) => hasNoise(run) && Object.values(run.report.verdict).every((one) => one === 'open'),
  ),
  fact('a vote with noise says so, and has no result', ({ story, pictures }, run, expect) => {
    const ending = story[story.length - 1].text;
    expect(/noise/.test(story[0].text), hasNoise(run), story[0].text);
    if (!hasNoise(run)) return;
    expect(/agree|stuck| won|violated/.test(ending), false, ending);
    expect(
      pictures.stage.some(({ data }) => 'ending' in data),
      false,
      'the table',
    );
  }),
  sentence(
    'Each node’s two neighbours either agree or tie, so it always copies the lower-numbered one.',
    ({ run }) => {
      const { sample, rule, tie } = run.settings;
      const hasTwo = run.nodes.every((node) => neighboursOf(run, node).length === 2);
      return hasTwo && !sample && !countsOwnVote(run) && rule === 'plurality' && tie === 'first';
    },
  ),
  sentence(
    'The observer ended the run without checking whether faulty nodes could undo the agreement later.',
    ({ run }) =>
      run.settings.stop === 'agreed' &&
      !run.report.limit &&
      run.all('unanimous').length > 0 &&
      haveAgreed(run) &&
      run.faulty.length > 0,
  ),
  sentence(
    'When nodes vote one by one, a neighbour’s last vote counts until a new one arrives. If that neighbour stays crashed or cut off, its vote counts for ever.',
    // `turnsOf` counts the latest vote of each neighbour, however old. Most faults hit the first nodes.
    ({ run }) =>
      !isSync(run) &&
      run.correct
        .slice(0, 12)
        .every((node) => turnsOf(run, node).every((turn) => followsRule(run, turn))),
  ),
  fact('the Story says if the vote of a crashed node stays valid', ({ story }, run, expect) => {
    if (run.all('crash').length > 0)
      expect(/last vote counts/.test(story[story.length - 1].text), !isSync(run));
  }),
];

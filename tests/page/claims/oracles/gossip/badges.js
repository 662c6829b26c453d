// The badges of gossip: the definitions of its properties, and the reasons of their violations.

import { ticksIn } from '../../record.js';
import { areIds, fact, sentence } from '../oracle.js';
import { correctSoFar, fitsVerdict, propertiesIn } from '../shared/verdicts.js';
import { letterOf, versionsAt } from './payments.js';

export const oracles = [
  sentence('In the end, every correct node has received every payment.', (context) => {
    const nodes = correctSoFar(context.run, context.tick);
    const versions = versionsAt(context.run, context.tick, nodes);
    return fitsVerdict(context, {
      holds: versions.every(({ length }) => length === nodes.length),
      applies: versions.length > 0 && nodes.length > 0,
    });
  }),
  sentence(
    'In the end, no two correct nodes hold different versions of the same payment.',
    (context) => {
      const { run, tick } = context;
      const versions = versionsAt(run, tick, correctSoFar(run, tick));
      return fitsVerdict(context, {
        holds: versions.every((held) => new Set(held).size <= 1),
        applies: versions.flat().length > 0,
      });
    },
  ),
  sentence(
    'Payment {number} is missing from these correct nodes: {ids}.',
    (context, number, ids) => {
      const { run, tick } = context;
      const lacking = run.correct.filter((node) => !versionsAt(run, tick, [node])[number - 1][0]);
      return areIds(ids, lacking);
    },
  ),
  sentence('The correct nodes hold different versions of payment {number}.', (context, number) => {
    context.payment = number - 1;
    return new Set(versionsAt(context.run, context.tick, context.run.correct)[number - 1]).size > 1;
  }),
  fact('a disagreement is the last headline of gossip', ({ tick, passages }, run, expect) => {
    if (tick < run.end || run.report.verdict.convergence !== 'violated') return;
    const text = String(passages.find(({ view }) => view === 'headline')?.text);
    expect(text.includes('different versions'), true, text);
  }),
  sentence('{node} holds {word}, but {node} holds {word}.', ({ run, tick, payment }, ...said) => {
    const [one, word, other, otherWord] = said;
    const [own, others] = [one, other].map((node) => versionsAt(run, tick, [node]));
    return (
      [one, other].every((node) => run.correct.includes(node)) &&
      word !== otherWord &&
      own.some(
        ([held], i) =>
          i === (payment ?? i) && held === letterOf(word) && others[i][0] === letterOf(otherWord),
      )
    );
  }),
  sentence('The run ends at {number} ms.', ({ run }, ms) => ticksIn(ms) === run.end),
  fact('gossip has two badges', (moment, _, expect) => {
    expect(propertiesIn(moment), ['delivery', 'convergence']);
  }),
];

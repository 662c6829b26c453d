// The badges of Ben-Or: the definitions of its properties, the reasons of their violations, and the
// assumptions of its theorems.

import { decisionAt } from '../neighbours/vote.js';
import { areIds, fact, sentence } from '../oracle.js';
import { assumptionOracles, untilViolation } from '../shared/story.js';
import { assumptionsTextIn, correctSoFar, fitsVerdict, propertiesIn } from '../shared/verdicts.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * The nodes that have not been Byzantine up to a tick. Those that start with `strategy=crash` are
 * honest, unless the schedule corrupts or restores them.
 * @type {(run: RunRecord, tick: number) => number[]}
 */
const honestSoFar = (run, tick) =>
  run.nodes
    .filter((node) => run.settings.strategy === 'crash' || !run.faultyAtStart.includes(node))
    .filter((node) => !run.upTo(tick, 'corrupt', 'restore').some((one) => one.node === node));

/** @type {(run: RunRecord, tick: number) => string[]} those of the honest nodes */
const decisionsAt = (run, tick) =>
  honestSoFar(run, tick).flatMap((node) => decisionAt(run, tick, node) ?? []);

/**
 * The ticks at which a safety property may have been violated so far. A violation is final, even if
 * one of its nodes is corrupted later.
 * @param {Context} context
 */
const momentsOf = ({ run, tick }) =>
  run.upTo(tick, 'decide', 'corrupt', 'restore').map((event) => event.tick);

/** @type {(run: RunRecord, nodes: number[]) => string | false} */
const commonInput = ({ inputs }, nodes) =>
  nodes.every((node) => inputs[node] === inputs[nodes[0]]) && inputs[nodes[0]];

const definitions = [
  sentence(
    'No two honest nodes decide differently, even if one of them crashes later.',
    (context) =>
      fitsVerdict(context, {
        holds: momentsOf(context).every((at) => new Set(decisionsAt(context.run, at)).size <= 1),
        applies: decisionsAt(context.run, context.tick).length > 0,
      }),
  ),
  sentence(
    'If all {honest |}nodes start with the same value, no honest node decides a different one.',
    (context, onlyHonest) => {
      const { run, tick } = context;
      /** @param {number} at */
      const inputAt = (at) => commonInput(run, onlyHonest ? honestSoFar(run, at) : run.nodes);
      return fitsVerdict(context, {
        holds: momentsOf(context)
          .filter(inputAt)
          .every((at) => decisionsAt(run, at).every((value) => value === inputAt(at))),
        applies: Boolean(inputAt(tick)) && decisionsAt(run, tick).length > 0,
      });
    },
  ),
  sentence('Every correct node that is required to decide eventually does so.', (context) => {
    const { run, tick } = context;
    const nodes = correctSoFar(run, tick);
    const holds = nodes.every((node) => decisionAt(run, tick, node));
    return fitsVerdict(context, { holds, applies: nodes.length > 0 });
  }),
  fact('Ben-Or has three badges', (moment, _, expect) => {
    expect(propertiesIn(moment), ['agreement', 'validity', 'termination']);
  }),
];

/**
 * Whether a node has finished the last round that the scenario allows.
 * @param {RunRecord} run
 */
const isOutOfRounds = (run) =>
  run.nodes.some((node) => run.field(Infinity, node, 'round') > Number(run.settings.rounds));

const reasons = [
  sentence(
    '{node} decided {value}, although all honest nodes started with {value}.',
    (context, node, value, input) =>
      value !== input &&
      momentsOf(context).some((at) => {
        const honest = honestSoFar(context.run, at);
        const hasDecided = honest.includes(node) && decisionAt(context.run, at, node) === value;
        return hasDecided && commonInput(context.run, honest) === input;
      }),
  ),
  sentence('These correct nodes have not decided: {ids}.', ({ run, tick }, ids) =>
    areIds(
      ids,
      run.correct.filter((node) => !decisionAt(run, tick, node)),
    ),
  ),
  sentence(
    'The run ends because nothing is left to do.',
    ({ run }) => !run.report.limit && run.inFlight(run.end).length === 0,
  ),
  // A further round may always need a coin, but the sentence presupposes that the limit matters.
  sentence('The run is randomised, so more rounds might change the result.', ({ run }) =>
    isOutOfRounds(run),
  ),
];

/**
 * Ben-Or (1983): protocol A needs n > 2f, and protocol B needs n > 5f.
 * @param {RunRecord} run
 */
const nodesNeeded = ({ settings }) =>
  (settings.variant === 'crash' ? 2 : 5) * Number(settings.f) + 1;

/**
 * Whether a faulty node does more than crash.
 * @param {RunRecord} run
 */
const hasByzantine = (run) =>
  run.everChosen.some(
    (node) =>
      run.settings.strategy !== 'crash' ||
      run.all('alter', 'inject').some((event) => event.node === node),
  );

const assumptions = [
  sentence(
    'With f = {number}, at least {number} nodes are required.',
    ({ run }, f, needed) => f === Number(run.settings.f) && needed === nodesNeeded(run),
  ),
  sentence(
    'At most f = {number} nodes may be faulty, but this run had {number} by the time it failed.',
    ({ run }, f, count) =>
      f === Number(run.settings.f) && count === untilViolation(run).faulty.length,
  ),
  ...assumptionOracles(['ben-or'], {
    'This variant tolerates only crashes.': (run) =>
      run.settings.variant === 'crash' && hasByzantine(run),
    'The thresholds must be derived from n and f instead of being fixed numbers.': (run) =>
      run.settings.variant === 'course',
  }),
  fact('a violation lists the bounds that the run exceeds', (moment, run, expect) => {
    if (moment.tick < run.end) return;
    const text = assumptionsTextIn(moment);
    const isViolated = run.report.violations.length > 0;
    expect(/nodes are required/.test(text), isViolated && run.nodes.length < nodesNeeded(run));
    expect(
      /may be faulty/.test(text),
      isViolated && untilViolation(run).faulty.length > Number(run.settings.f),
    );
  }),
  fact('within its assumptions, Ben-Or fails only for lack of rounds', (moment, run, expect) => {
    if (moment.tick < run.end || assumptionsTextIn(moment).includes('assumption')) return;
    for (const { property } of run.report.violations)
      expect(property === 'termination' && isOutOfRounds(run), true, property);
  }),
];

export const oracles = [...definitions, ...reasons, ...assumptions];

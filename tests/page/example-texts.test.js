// The text with which each example of the three algorithms and the payment begins is true of its run.

import assert from 'node:assert/strict';
import { EXAMPLES } from '../../www/store/examples.js';
import { countOf } from './claims/oracles/oracle.js';
import { recordOf } from './claims/record.js';
import { parse } from './support/core.js';
import { slowTest } from './support/slow-test.js';

/** @import { RunRecord } from './claims/record.js' */

/** @param {RunRecord} run */
const loyalDecisions = (run) =>
  run
    .all('decide')
    .filter(({ node }) => run.correct.includes(node))
    .map(({ value }) => value);

/** @param {RunRecord} run the different vectors of the loyal generals, as texts */
const vectorsOf = (run) => new Set(run.correct.map((id) => String(run.report.nodes[id].vector)));

/**
 * Whether the generals are as many as this, and whether the traitors among them always say retreat.
 * @type {(run: RunRecord, n: number, traitors: number) => boolean}
 */
const isArmy = (run, n, traitors) =>
  run.nodes.length === n &&
  run.faulty.length === traitors &&
  run.messages.every(
    ({ from, round, value }) =>
      value === (run.faulty.includes(from) ? 'r' : round === 1 ? 'a' : value),
  );

/**
 * Whether the correct nodes hold one value at a tick.
 * @type {(run: RunRecord, tick: number) => boolean}
 */
const agreeAt = (run, tick) =>
  new Set(
    run.correct.map((node) => run.upTo(tick, 'hold').findLast((one) => one.node === node)?.value),
  ).size === 1;

/** @param {RunRecord} run the round of the last change before all correct nodes hold one value */
const roundOfAgreement = (run) => run.all('hold').find(({ tick }) => agreeAt(run, tick))?.round;

/** @param {RunRecord} run the blocks that have a sibling which was mined earlier */
const forksOf = (run) =>
  run
    .all('mine')
    .filter(({ parent }, i, all) => all.slice(0, i).some((other) => other.parent === parent));

/**
 * Whether a run is a figure of Lamport, Shostak and Pease: the same traitor, and among its delivered
 * messages those of the figure, each written as `order:path>receiver`.
 * @type {(run: RunRecord, traitor: number, arrows: string) => boolean}
 */
function isFigure(run, traitor, arrows) {
  const heard = run
    .all('arrive')
    .map(({ value, path, node }) => `${value}:${path.join(':')}>${node}`);
  return (
    String(run.faulty) === String(traitor) && arrows.split(' ').every((one) => heard.includes(one))
  );
}

/** @type {Record<string, (run: RunRecord) => unknown>} */
const PREDICATES = {
  'four-generals': (run) => run.nodes.length === 4 && isFigure(run, 3, 'a:0>1 r:0:3>1'),
  'seven-generals': (run) => isArmy(run, 7, 2),
  'three-m': (run) =>
    run.nodes.length === 6 && run.faulty.length === 2 && new Set(loyalDecisions(run)).size > 1,
  'paper-figure-1': (run) => run.nodes.length === 3 && isFigure(run, 2, 'a:0>1 a:0>2 r:0:2>1'),
  'paper-figure-2': (run) => run.nodes.length === 3 && isFigure(run, 0, 'a:0>1 r:0>2 r:0:2>1'),
  'paper-figure-3': (run) =>
    isFigure(run, 3, 'a:0>1 a:0>2 a:0>3 a:0:1>2 r:0:3>2') && String(loyalDecisions(run)) === 'a,a',
  'paper-figure-4': (run) =>
    isFigure(run, 0, 'x:0>1 y:0>2 z:0>3 x:0:1>2 y:0:2>3 z:0:3>1') &&
    String(loyalDecisions(run)) === 'r,r,r',
  'four-scouts': (run) =>
    String(
      run.messages.filter(({ isLie }) => isLie).map(({ path, to }) => `${path.join(':')}>${to}`),
    ) === '3>1,1:3>0' && vectorsOf(run).size === 1,
  'troop-strengths': (run) =>
    new Set(run.messages.filter(({ path }) => String(path) === '2').map(({ value }) => value))
      .size === 3 && String([...vectorsOf(run)]) === '1,2,unknown,4',
  'three-signed': (run) =>
    isArmy(run, 3, 1) && run.all('reject').some(({ node, peer }) => node === 1 && peer === 2),
  'paper-figure-5': (run) =>
    isFigure(run, 0, 'a:0>1 r:0>2 a:0:1>2 r:0:2>1') && String(loyalDecisions(run)) === 'r,r',
  'notebook-4-2': (run) =>
    isArmy(run, 4, 2) && run.messages.length === 15 && String(loyalDecisions(run)) === 'r',
  'notebook-9-3': (run) =>
    run.settings.rule === 'flat' &&
    Math.round(run.messages.length / 1000) === 2 &&
    run.correct.slice(1).every((node) => {
      const heard = run.all('arrive').flatMap((one) => (one.node === node ? one.value : []));
      return countOf('a', heard) === 41 && countOf('r', heard) === 219;
    }),
  'small-grid': ({ settings }) => settings.graph === 'grid' && settings.rule === 'plurality',
  'neighbours-cell': (run) => run.settings.update === 'in_place' && roundOfAgreement(run) === 2,
  'neighbours-sync': (run) => run.settings.update === 'sync' && roundOfAgreement(run) === 3,
  'neighbours-ring': (run) =>
    run.nodes.length === 12 &&
    run.settings.graph === 'ring' &&
    run.settings.update === 'sync' &&
    run.faulty.length === 0 &&
    run.report.violations[0].end.code === 'cycle' &&
    !run.events.some(({ tick }) => agreeAt(run, tick)),
  'karate-club'(run) {
    const sides = run.settings.inputs.split(',');
    const edges = run.settings.edges.split(',').map((edge) => edge.split('-').map(Number));
    const torn = run.nodes.filter((node) => {
      const own = edges.filter((ends) => ends.includes(node));
      return 2 * own.filter(([one, two]) => sides[one] !== sides[two]).length > own.length;
    });
    const changes = run.all('hold').filter(({ node, value }) => value !== sides[node]);
    return (
      sides.length === 34 &&
      edges.length === 78 &&
      countOf('a', sides) === 17 &&
      String(torn) === '8' &&
      String(changes.map(({ node }) => node)) === '8'
    );
  },
  'neighbours-field': ({ nodes, settings }) =>
    nodes.length === 4096 && settings.graph === 'grid' && settings.tie === 'random',
  'four-miners': (run) => run.nodes.length === 4 && forksOf(run).length === 1,
  'mesh-fork'(run) {
    const [one, other, next, ...more] = run.all('mine');
    const headsAt = (/** @type {number} */ tick) =>
      run.nodes.map(
        (id) => run.upTo(tick, 'head', 'reorganise').findLast(({ node }) => node === id)?.subject,
      );
    return (
      run.settings.graph === 'grid' &&
      forksOf(run)[0] === other &&
      [one, other].every(({ subject }) => countOf(subject, headsAt(next.tick - 1)) > 1) &&
      [one.subject, other.subject].includes(next.parent) &&
      more.length === 0 &&
      headsAt(run.end).every((head) => head === next.subject)
    );
  },
  'which-payment'(run) {
    const [client, ...nodes] = [run.nodes.length, ...run.nodes];
    const sentBy = (/** @type {number} */ id) => run.messages.filter(({ from }) => from === id);
    const [a, b, ...more] = sentBy(client);
    const passesOnFirst = (/** @type {number} */ id) => {
      const { value } = run.all('arrive').find(({ node }) => node === id);
      const stored = run.all('store').filter(({ node }) => node === id);
      return [...stored, ...sentBy(id)].every((one) => one.value === value);
    };
    return (
      a.value + b.value === 'ab' && a.to !== b.to && more.length === 0 && nodes.every(passesOnFirst)
    );
  },
  'lottery-forks'(run) {
    const heights = run.all('mine').map(({ round }) => round);
    const lost = 1 - Math.max(...heights) / heights.length;
    return forksOf(run).length >= 5 && lost > 0.35 && lost < 0.5;
  },
  blockchain: (run) => forksOf(run).length > 0 && run.all('produce').length > 1,
  'lottery-rounds': (run) =>
    run.nodes.length === 25 &&
    run.all('produce').length === 1 &&
    new Set(run.all('store').map(({ value }) => value)).size === 2,
  'double-spend'(run) {
    const [shipment] = run.all('ship');
    const isReversed = run
      .all('reverse')
      .some(({ node, tick }) => node === shipment.node && tick > shipment.tick);
    return shipment.round === 2 && isReversed && run.report.measures.shipped_lost === 1;
  },
};

slowTest('each example of the three algorithms has a predicate, which is true of its run', () => {
  const examples = EXAMPLES.filter(
    ({ name, text }) =>
      (name === 'which-payment' || /alg=(om|om-all|sm|neighbours|lottery)&/.test(text)) &&
      parse(text).errors.length === 0,
  );
  assert.deepEqual(examples.map(({ name }) => name).sort(), Object.keys(PREDICATES).sort());
  const untrue = examples.filter(({ name, text }) => !PREDICATES[name](recordOf(text)));
  assert.deepEqual(
    untrue.map(({ text, description }) => `${text}: ${description}`),
    [],
  );
});

// Decides which settings a Python program has. The scenario is their only source: the run, the
// checker, "Many runs" and Share all read it. As on the command line, the program's `# bivouac:`
// line supplies what the scenario leaves open. The functions here keep the two in step when the
// user edits either.

import { scenarioBeforeCheck } from '../store/counterexample.js';
import { EXAMPLES } from '../store/examples.js';
import {
  paramKeysWithRole,
  parseAmount,
  parseParams,
  scenarioWith,
  splitList,
  withoutParams,
  withoutSizeDependentParams,
  withParams,
} from '../scenario/text.js';
import { firstLineChanges, parseFirstLine, withFirstLine } from './first-line.js';
import { libraryAlgorithm, programIn } from './library.js';

/** @import { State } from '../store/state.js' */
/** @import { Draft } from './drafts/storage.js' */
/** @import { LineChanges } from './first-line.js' */

/** The number of nodes of a program that does not state one, as in `bivouac run FILE`. */
const DEFAULT_N = 4;
/** The keys that say which nodes fail in a run, or may fail in a check. */
const FAULTY_KEYS = ['t', 't_max', 'faulty', 'schedule'];
/** The settings that the menus above the editor show. */
const MENU_KEYS = ['n', 'f', 'faults', 'timing', 'channels', 'problem'];

/**
 * Returns a scenario with `alg=program`, in which the defaults of a library algorithm are explicit.
 * @param {string} scenario
 */
export function asPlainProgram(scenario) {
  const params = parseParams(scenario);
  const { defaults } = libraryAlgorithm(params.alg) ?? {};
  return scenarioWith({ ...defaults, ...params, alg: 'program', py: programIn(scenario) || null });
}

/**
 * Counts the nodes that are faulty at the start of a run. A share is rounded down, as in the core,
 * and a random number counts as none.
 * @param {Record<string, string>} params
 */
function faultyCount({ n, t = '0', faulty = 'random' }) {
  if (faulty !== 'random') return splitList(faulty).length;
  return /^\d+$/.test(t)
    ? Number(t)
    : Math.floor((Math.round(parseAmount(t) * 1e6) * Number(n)) / 1e6) || 0;
}

/**
 * Returns the fault model of a program's scenario, which says what the checker may try. If the run
 * has faulty nodes, the checker uses as many (`t`), and `f` follows them unless it is set. If it
 * has none, both numbers come from the first line, because a search without faults would show
 * little.
 * @param {string} scenario
 * @returns {Record<string, string>}
 */
export function faultModel(scenario) {
  const params = parseParams(scenario);
  const line = parseFirstLine(programIn(scenario));
  const n = params.n ?? line.n ?? String(DEFAULT_N);
  const count = faultyCount(params);
  const f = params.f ?? String(Math.min(count || Number(line.f) || 0, Number(n) - 1));
  const t = count ? String(count) : (line.t ?? params.t_max ?? line.t_max ?? f);
  // The deadline and the requests of a run are not passed on, because the checker chooses its own.
  const keys = paramKeysWithRole('model').filter(
    (key) => !['t_max', 'deadline', 'requests'].includes(key),
  );
  const stated = Object.entries({ ...line, ...params }).filter(([key]) => keys.includes(key));
  return { channels: 'reliable', ...Object.fromEntries(stated), n, f, t };
}

/**
 * Returns the strategy for faulty nodes that the page adds to a run. Unless the user has chosen
 * one, it follows the fault model, so that a program for crashes does not face liars.
 * @param {import('../pkg/types.js').ParsedScenario} parsed
 */
export function statedStrategy({ scenario, given, values }) {
  const { faults } = faultModel(scenario);
  if (given.includes('strategy') || !faults) return values.strategy;
  return faults === 'byzantine' ? 'random' : 'crash';
}

/**
 * Applies a `# bivouac:` line that the user has edited to the scenario of the unedited program. The
 * faulty nodes of the run are kept only if they still fit, and the requests of clients if their nodes
 * still exist.
 * @param {string} scenario
 * @param {string} py the edited program
 */
function withEditedLine(scenario, py) {
  const model = faultModel(scenario);
  const { t, ...line } = parseFirstLine(py);
  const { n = model.n, faults = model.faults } = line;
  const keepsFaulty =
    n === model.n && faults === model.faults && (t ?? line.t_max ?? line.f ?? model.t) === model.t;
  const plain = asPlainProgram(scenario);
  const kept = withoutParams(n === model.n ? plain : withoutSizeDependentParams(plain), [
    ...(keepsFaulty ? [] : FAULTY_KEYS),
    ...(faults === model.faults ? [] : ['strategy']),
  ]);
  const { t: newT, ...changes } = firstLineChanges(programIn(scenario), py);
  const hasFaulty = faultyCount(parseParams(kept)) > 0;
  const requests = splitList(parseParams(plain).schedule).filter(
    (entry) => Number(/^request-(\d+)/.exec(entry)?.[1]) < Number(n),
  );
  return withParams(kept, {
    ...(!keepsFaulty && requests.length > 0 && { schedule: requests }),
    ...changes,
    ...line,
    n,
    ...(!hasFaulty && { t: keepsFaulty ? newT : t }),
  });
}

/**
 * Returns the line of a program that defines a constant.
 * @param {string} program
 * @param {string} override an entry of the setting `constants`, such as `TIMEOUT:200`
 */
const definitionOf = (program, override) =>
  program.split('\n').find((line) => line.split('=')[0].trimEnd() === override.split(':')[0]);

/**
 * Replaces the program of a scenario with an edited version. If its `# bivouac:` line was edited,
 * the line's settings apply, except in an assignment. An edited constant is no longer overridden,
 * and a changed example loses its title.
 * @param {string} scenario
 * @param {string} py
 */
function withEditedProgram(scenario, py) {
  const { title, assignment, constants } = parseParams(scenario);
  const before = programIn(scenario);
  if (py === before) return scenario;
  const isLineEdited = !assignment && Object.keys(firstLineChanges(before, py)).length > 0;
  const isExampleTitle = EXAMPLES.some(({ text }) => parseParams(text).title === title);
  const overrides = splitList(constants).filter(
    (override) => definitionOf(before, override) === definitionOf(py, override),
  );
  return withParams(isLineEdited ? withEditedLine(scenario, py) : scenario, {
    py,
    constants: overrides.join() || null,
    title: isExampleTitle ? null : title,
    d: null,
  });
}

/**
 * Returns the scenario that runs a draft. A text that has replaced the whole program inherits no
 * settings, and runs as in `bivouac run FILE`, except in an assignment.
 * @param {Draft} draft
 */
export const scenarioOfDraft = ({ text, base, isReplacement }) =>
  isReplacement && !parseParams(base).assignment
    ? scenarioWith({ n: DEFAULT_N, ...parseFirstLine(text), alg: 'program', py: text })
    : withEditedProgram(base, text);

/**
 * Returns the scenario that "Run" would open, even if the editor's text cannot run.
 * @param {State} state
 */
export const editorScenario = (state) =>
  scenarioOfDraft({ ...state.program, base: scenarioBeforeCheck(state) });

/**
 * Returns the program of a scenario, with a `# bivouac:` line that states the scenario's settings.
 * @param {string} scenario
 */
export function programWithSettings(scenario) {
  const program = programIn(scenario);
  const line = parseFirstLine(program);
  const params = parseParams(scenario);
  const model = faultModel(scenario);
  const keys = [...MENU_KEYS, ...Object.keys(line)].filter((key) => key in params);
  const f = 'f' in line || 'f' in params ? model.f : undefined;
  return withFirstLine(program, {
    ...Object.fromEntries(keys.map((key) => [key, params[key]])),
    f,
    t: 't' in line || model.t !== (line.t_max ?? f ?? '0') ? model.t : undefined,
  });
}

/**
 * Lists the values of a scenario that override what its program states in its first line or as a
 * constant, as after the user has opened a run from a chart.
 * @param {string} scenario
 * @returns {string[]} such as `n=6` and `TIMEOUT=200`
 */
export function overridesIn(scenario) {
  const { assignment, constants } = parseParams(scenario);
  const line = assignment ? {} : parseFirstLine(programIn(scenario));
  const used = parseFirstLine(programWithSettings(scenario));
  return [
    ...Object.keys(line).flatMap((key) => (used[key] === line[key] ? [] : `${key}=${used[key]}`)),
    ...splitList(constants).map((override) => override.replace(':', '=')),
  ];
}

/**
 * Returns a scenario with the values that its program states.
 * @param {string} scenario
 */
export function withoutOverrides(scenario) {
  const plain = withoutParams(scenario, ['constants', 'd']);
  return overridesIn(plain).length > 0 ? withEditedLine(plain, programIn(plain)) : plain;
}

/**
 * Writes a change of settings into the `# bivouac:` line of the scenario's program, if it concerns
 * that line.
 * @param {string} before the scenario before the change
 * @param {string} after
 */
export function withChangeInFirstLine(before, after) {
  const [oldParams, params] = [before, after].map(parseParams);
  const { py } = params;
  if (!py || py !== oldParams.py || params.assignment) return after;
  const line = parseFirstLine(py);
  const changedKeys = [...MENU_KEYS, ...Object.keys(line)].filter(
    (key) => params[key] !== oldParams[key],
  );
  const count = faultyCount(params);
  if (changedKeys.length === 0 && count === faultyCount(oldParams)) return after;
  // A removed `f` stays in the line, where it is reduced to what the nodes allow.
  const removedKeys = changedKeys.filter((key) => !params[key] && key !== 'f');
  /** @type {LineChanges} */
  const removals = Object.fromEntries(removedKeys.map((key) => [key, undefined]));
  if (count === 0 && faultyCount(oldParams) > 0) removals.t = undefined;
  const program = programWithSettings(withParams(after, { py: withFirstLine(py, removals) }));
  return withParams(after, { py: program, f: parseFirstLine(program).f });
}

/**
 * Whether the checker has made a program's scenario. It always sets these keys, and a user has no
 * reason to set them all. This also recognises a counterexample from the CLI, or one that was
 * edited on the stage.
 * @param {string} scenario
 */
export const isFromChecker = (scenario) =>
  ['t_max', 'deadline', 'signatures', 'seed'].every((key) => key in parseParams(scenario));

/**
 * Returns the scenario that was checked to find a counterexample: the first of `candidates` with
 * the same program and fault model, or else the counterexample without the checker's choices.
 * @param {string} counterexample
 * @param {string[]} candidates
 */
export function checkedScenario(counterexample, candidates) {
  const { t_max, f, assignment } = parseParams(counterexample);
  const { deadline, until, inputs } = parseFirstLine(programIn(counterexample));
  const plain = withParams(
    withoutParams(counterexample, [...FAULTY_KEYS, 'strategy', 'seed', 'd']),
    { t_max: t_max === f ? null : t_max, deadline, until, inputs },
  );
  /** @param {string} scenario */
  function task(scenario) {
    const { assignment: address, graph } = parseParams(scenario);
    const { n, f: tolerated, t, faults, timing, channels } = faultModel(scenario);
    const model = assignment ? [] : [n, tolerated, t, faults, timing, channels, graph];
    return JSON.stringify([programIn(scenario), address, model]);
  }
  return candidates.find((one) => !isFromChecker(one) && task(one) === task(plain)) ?? plain;
}

// What a family of algorithms gives to the page. The core names the family of a scenario,
// app/families.js loads it, and the state holds it. Nothing else knows which one it is.

/**
 * @typedef {object} Family
 * @property {import('../pkg/types.js').Family} name
 * @property {(valid: import('../pkg/types.js').Valid) => import('./controls.js').Control[]} controls
 *   above the stage: five at most, because the seed is the sixth
 * @property {(valid: import('../pkg/types.js').Valid) => ManyRuns} manyRuns
 */

/**
 * What the tab Many runs offers for a scenario. Every property can be shown, too.
 * @typedef {object} ManyRuns
 * @property {string} question the algorithm's own
 * @property {ManyRunsChoice} first the chart that answers it
 * @property {{ label: string, at: (value: number) => number }} [baseline] a line in that chart
 * @property {string[]} measures `name` for its mean, `name=1` for the share of runs with this value
 * @property {Axis[]} axes
 * @property {import('../trace/scenario.js').Changes} [fixed] settings that all runs get
 * @property {number} runs of each cell
 */
/** @typedef {{ show: string, keys: string[] }} ManyRunsChoice what is shown against which axes */
/**
 * A setting that can vary.
 * @typedef {object} Axis
 * @property {string} key @property {string} label
 * @property {number[]} values @property {'share' | 'ms'} [unit]
 * @property {import('../trace/scenario.js').Changes} [needs] settings without which it has no effect
 */

export {};

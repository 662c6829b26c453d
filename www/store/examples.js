// Lists the examples, which are ready-made scenarios that each show one idea. The build collects
// them from crate/core/examples and the program library. A scenario is listed only if there is a UI
// text with the key `example-<name>`. The examples appear in the same order as these keys in the
// English file.

import { group } from 'd3-array';
import { inEnglish, tIfDefined, translationKeySuffixes, t } from '../i18n/index.js';
import SCENARIOS from '../pkg/examples.json' with { type: 'json' };
import { memoizeLast } from '../trace/memoize.js';
import { runKey, withParams } from '../scenario/text.js';

/**
 * Where the header lists an algorithm. Within a group, lower positions come first.
 * @typedef {{ group: string, position?: number }} MenuPlace
 */

/**
 * @typedef {object} Example
 * @property {string} name
 * @property {string} algorithm
 * @property {string} family the group to which the core assigns the algorithm, such as `generals`
 *   or `programs`; used to choose the algorithm's UI
 * @property {MenuPlace} [menu] the place of its algorithm, if that is in the library of programs
 * @property {string} title
 * @property {string} description a sentence that says what to look for in the run
 * @property {string} [ending] replaces the Story's last sentence, where that would miss the point
 * @property {string} text the scenario
 */

/**
 * All examples, with their translated titles.
 * @type {Example[]}
 */
export const EXAMPLES = translationKeySuffixes('example-').flatMap((name) =>
  SCENARIOS.filter((scenario) => scenario.name === name).map((scenario) => ({
    ...scenario,
    title: t(`example-${name}`),
    description: t(`example-${name}.text`),
    ending: tIfDefined(`example-${name}.end`),
    text: withParams(scenario.text, { title: inEnglish(`example-${name}`) }),
  })),
);

const EXAMPLES_BY_RUN = group(EXAMPLES, ({ text }) => runKey(text));

/**
 * Finds the example that produces the same run as a scenario.
 * @type {(scenario: string) => Example | undefined}
 */
export const findExample = memoizeLast((scenario) => EXAMPLES_BY_RUN.get(runKey(scenario))?.[0]);

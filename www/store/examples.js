// The examples: ready-made scenarios that each show one idea. The build collects the scenarios from
// crate/cli/examples and the program library. A scenario is listed only if it has a translation
// `example-<name>`, and the order of the English translations is the order of the list.

import { inEnglish, suffixesOf, t } from '../i18n/index.js';
import SCENARIOS from '../pkg/examples.json' with { type: 'json' };
import { memoizeLast } from '../trace/memoize.js';
import { sameRun, withParams } from '../trace/scenario.js';

/**
 * @typedef {object} Example
 * @property {string} name
 * @property {string} algorithm
 * @property {string} family
 * @property {string} title
 * @property {string} sentence what to look for
 * @property {string} text the scenario
 */

/** @type {Example[]} */
export const EXAMPLES = suffixesOf('example-').flatMap((name) =>
  SCENARIOS.filter((scenario) => scenario.name === name).map((scenario) => ({
    ...scenario,
    title: t(`example-${name}`),
    sentence: t(`example-${name}.text`),
    text: withParams(scenario.text, { title: inEnglish(`example-${name}`) }),
  })),
);

/**
 * @type {(scenario: string) => Example | undefined} finds the example that produces the same run as
 *   a scenario
 */
export const exampleOf = memoizeLast((scenario) =>
  EXAMPLES.find(({ text }) => sameRun(text, scenario)),
);

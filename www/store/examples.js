// The examples: ready scenarios, each of which shows one idea. The build collects their texts from
// crate/cli/examples and from the library. A sentence `example-<name>` makes one an example, and the
// English sentences give the order.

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

/** @type {(scenario: string) => Example | undefined} the example that has the same run */
export const exampleOf = memoizeLast((scenario) =>
  EXAMPLES.find(({ text }) => sameRun(text, scenario)),
);

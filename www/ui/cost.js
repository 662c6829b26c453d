// Describes a scenario before it runs: how many messages it needs, and whether the algorithm's
// conditions (such as n >= 5f + 1) hold.

import { html } from 'lit';
import { errorText, formatCount } from '../i18n/core-texts.js';
import { isScenarioError } from '../store/state.js';
import { settingLabel } from '../store/setting-labels.js';
import * as icons from './icons.js';
import { t } from '../i18n/index.js';
import { MS } from '../trace/time.js';

/** @import { ParsedScenario, Condition, Preview } from '../pkg/types.js' */

/**
 * For each precondition of an algorithm, as the core names it, the end of the key of its UI text
 * (`condition-<suffix>`).
 * @type {Record<string, string>}
 */
const CONDITION_SUFFIXES = {
  'rule=recursive': 'rule',
  'n>=3t+1': 'generals',
  'n>=2t+m+1': 'generals',
  'm>=traitors': 'depth',
  'n>=2f+1': 'nodes',
  'n>=5f+1': 'nodes',
  'f>=faulty': 'faults',
  'honest_power>faulty_power': 'power',
  'block_gap>=10*delay': 'block-gap',
};

/** @param {string} count */
const countArgs = (count) => ({ count: formatCount(count), single: count === '1' });

/**
 * Renders one of an algorithm's conditions, of the form `left >= right`, and whether it holds.
 * @param {Condition} condition
 * @param {string} algorithm
 */
function conditionItem({ name, left, right, holds }, algorithm) {
  const [leftMs, rightMs] = [left, right].map((ticks) => Math.round(ticks / MS));
  const args = {
    left,
    right,
    leftMs,
    rightMs,
    below: right - 1,
    formula: name.replace('n>=', '').replaceAll('+', ' + '),
    algorithm: algorithm.toUpperCase(),
  };
  const status = holds ? 'holds' : 'broken';
  return html`<li class="condition condition-${status}">${holds ? icons.verdict.held : icons.verdict.violated}
    <span>${t(`condition-${CONDITION_SUFFIXES[name]}.${status}`, args)}</span></li>`;
}

/**
 * Renders how many faulty nodes a Python program is written for. There is no verdict, because the
 * page cannot know whether the program really tolerates them.
 * @param {Condition} condition
 */
const programCondition = ({ left, right }) =>
  html`<li class="condition">${t('condition-program', { left, right })}</li>`;

/**
 * Renders the algorithm's preconditions, such as n >= 5f + 1, and whether the scenario meets each.
 * @param {ParsedScenario} parsed
 */
export const conditionList = ({ algorithm, conditions, has_program }) =>
  html`<ul class="conditions">${conditions.map((item) => (has_program ? programCondition(item) : conditionItem(item, algorithm)))}</ul>`;

/**
 * A sentence that says how many messages a run sends, exactly or as an estimate.
 * @param {ParsedScenario['cost']} cost
 */
export const messageCountText = ({ exact, messages }) =>
  t(exact ? 'cost-exact' : 'cost-estimate', countArgs(messages));

/**
 * A sentence that explains why a scenario cannot run.
 * @param {Preview | null} preview
 * @returns {string}
 */
export function refusalText(preview) {
  const error = preview?.errors.find(isScenarioError);
  if (error) return errorText(error);
  const cost = preview?.parsed?.cost;
  if (!cost) return '';
  const counts = { count: formatCount(cost.messages), limit: formatCount(cost.limit) };
  return t(cost.exact ? 'cost-refused-exact' : 'cost-refused-estimate', counts);
}

/**
 * Renders a warning that a scenario is expensive to simulate, with buttons that offer cheaper
 * alternatives. Returns null if the cost is low.
 * @param {ParsedScenario} parsed
 * @param {(changes: Record<string, string | null>) => void} change
 */
export function costCard(parsed, change) {
  const { cost } = parsed;
  if (cost.band !== 'ask' && cost.band !== 'refuse') return null;
  const cheaperButtons = cost.nearest.map(
    ({ key, value, messages }) => html`<button type="button" data-nearest=${key}
      @click=${() => change({ [key]: String(value) })}>${t('cost-offer', {
        setting: settingLabel(parsed, key),
        value: String(value),
        ...countArgs(messages),
      })}</button>`,
  );
  return html`<p><b>${messageCountText(cost)}</b>
      ${t(cost.band === 'ask' ? 'cost-slow' : 'cost-too-many')}</p>
    ${cheaperButtons.length > 0 ? html`<p class="buttons">${t('cost-offers')}${cheaperButtons}</p>` : null}`;
}

// Writes the caption below a chart. It names every setting in which the chart's runs differ from the
// displayed run, and the limits that can end them early.

import { capitalize, t } from '../../i18n/index.js';
import { axisKey, variedKeys } from '../../store/chart.js';
import { RANDOM_GRAPHS } from '../../store/relevant-settings.js';
import { optionLabel, settingLabel } from '../../store/setting-labels.js';
import { decodeValue, parseParams, TOLERANCE_KEYS } from '../../scenario/text.js';
import { joinSentences } from '../../ui/events.js';
import { comparedKeys } from './plan.js';
import { quantityName } from './texts.js';

/** These settings can end a run before its result is known, so the caption always states them. */
const LIMIT_KEYS = ['until', 'rounds', 'blocks'];
/** A chart without the run beside it also states these settings, and all that the scenario gives. */
const MAIN_KEYS = ['n', 'graph', 'delay', 'block_time'];
/** Of a setting that has more values along the axes, only the first and the last are named. */
const LISTED_VALUES_MAX = 3;

/**
 * Says what a chart shows, where its menus do not.
 * @param {import('./plan.js').Plan} plan
 */
export const chartTitle = ({ sweep, axes }) =>
  t('runs-title', {
    quantity: capitalize(quantityName(sweep.fact, sweep.marked)),
    settings: axes.map(({ label }) => label).join(` ${t('runs-choose.and')} `),
  });

/**
 * Returns the caption of a chart.
 * @param {import('./plan.js').Plan} plan
 * @param {boolean} [standsAlone] true in a saved figure or a frame, where the run's settings are not shown
 */
export function settingsText({ parsed, chart, sweep, points }, standsAlone = false) {
  const varied = variedKeys(chart);
  const swept = parseParams(sweep.text);
  const validPoints = points.filter(({ error }) => !error);
  const label = (/** @type {string} */ key) => settingLabel(parsed, key);
  const valuesOf = (/** @type {string} */ key) => [
    ...new Set(validPoints.flatMap(({ values }) => values[key] ?? [])),
  ];
  const differs = (/** @type {string} */ key) =>
    validPoints.some(({ values }) => values[key] !== parsed.values[key]);
  /** @param {string} key */
  function valuesText(key) {
    const all = valuesOf(key).map((value) => optionLabel(parsed, key, decodeValue(value)));
    const values = all.length > LISTED_VALUES_MAX ? `${all[0]} … ${all.at(-1)}` : all.join(' / ');
    return all.length > 1 ? t('runs-varying', { values }) : values;
  }

  const variesFaulty = varied.includes('t');
  const isResized = variesFaulty || varied.includes('n');
  const keys = comparedKeys(parsed, validPoints).filter(
    (key) => !varied.includes(key) && !(variesFaulty && ['strategy', 'faulty'].includes(key)),
  );
  const adjusted = keys.filter((key) => isResized && TOLERANCE_KEYS.includes(key) && !swept[key]);
  const others = keys.filter((key) => !adjusted.includes(key));
  const leftOut = others.filter((key) => parsed.given.includes(key) && !swept[key] && differs(key));
  const given = parsed.given.filter((key) => key !== 'v' && key !== 'alg');
  const isMain = (/** @type {string} */ key) => [...MAIN_KEYS, ...given].includes(key);
  // The default of `until` lies far beyond the other limits.
  const settings = others.filter(
    (key) =>
      valuesOf(key).length > 0 &&
      (key !== 'until' || swept.until) &&
      (LIMIT_KEYS.includes(key) || differs(key) || (standsAlone && isMain(key))),
  );
  const settingText = (/** @type {string} */ key) =>
    t('runs-result', { fact: label(key), value: valuesText(key) });
  /** @type {(id: string, items: string[]) => string | false} */
  const listText = (id, items) => items.length > 0 && t(id, { settings: items.join('; ') });
  const constants = (swept.constants?.split(',') ?? [])
    .map((constant) => constant.replace(':', '='))
    .filter((constant) => !varied.includes(axisKey(constant)));
  return joinSentences(
    ...adjusted.map((key) => t('runs-adjusted', { setting: label(key), family: parsed.family })),
    variesFaulty &&
      !varied.includes('strategy') &&
      valuesOf('strategy').length > 0 &&
      t('runs-strategy', { who: label('strategy'), does: valuesText('strategy') }),
    parsed.has_program && sweep.marked === 'held' && t('runs-program.faults'),
    variesFaulty && t(`runs-placement.${swept.faulty === 'random' ? 'random' : 'last'}`),
    listText('runs-settings', settings.map(settingText)),
    listText('runs-constants', constants),
    !swept.graph_seed &&
      valuesOf('graph').some((graph) => RANDOM_GRAPHS.includes(graph)) &&
      t('runs-own-graphs'),
    swept.schedule && t('runs-schedule'),
    listText('runs-left-out', leftOut.filter((key) => !settings.includes(key)).map(label)),
  );
}

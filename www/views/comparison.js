// When two runs are compared side by side, each has a caption: the settings in which it differs
// from the other run, its verdict, and its status at the current tick. This module computes the
// captions, and views/worlds.js draws them.

import { capitalize, t } from '../i18n/index.js';
import { sideBySideRuns } from '../store/state.js';
import { memoizeLast } from '../trace/memoize.js';
import { decodeValue, paramKeysWithRole } from '../scenario/text.js';
import { hasOnlyRounds } from '../trace/lockstep.js';
import { faultText } from '../ui/fault-menus.js';
import { settingLabel, optionLabel } from '../store/setting-labels.js';
import { nodesPhrase, timeText } from '../ui/names.js';
import { firstSentence } from './story/displayed.js';
import { badges, summaryBadge } from './verdicts.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */

/** @typedef {{ parsed: ParsedScenario, run: Run }} Side */

/** The title above a compared run names at most this many entries of its schedule. */
const TITLE_ITEMS_MAX = 3;
/** Of a longer value, such as a program or a list of edges, the title says only that it differs. */
const VALUE_LENGTH_MAX = 40;

/** @param {Side} side */
const scheduleTexts = ({ run }) =>
  (run.report.schedule ?? []).map((entry) => faultText(run, entry));

/**
 * Describes one setting of a run for its caption, using the label of its control if it has one.
 * @param {string} key
 * @param {Side} side
 * @param {Side} other
 * @returns {string} empty if there is nothing to say about this side
 */
function settingText(key, side, other) {
  const { parsed, run } = side;
  if (key === 'schedule') {
    const others = scheduleTexts(other);
    const extraItems = scheduleTexts(side).filter((item) => !others.includes(item));
    const items = extraItems.slice(0, TITLE_ITEMS_MAX).join('; ');
    const omittedCount = Math.max(0, extraItems.length - TITLE_ITEMS_MAX);
    return items && t('comparison-only', { items, more: omittedCount });
  }
  if (key === 'faulty') {
    const fact = settingLabel(parsed, 't');
    const value =
      parsed.faulty.length > 0
        ? nodesPhrase(run.trace.header, parsed.faulty)
        : t('comparison-none');
    return t('comparison-setting', { fact, value });
  }
  const value = parsed.values[key];
  if (value === undefined || (key === 'strategy' && parsed.faulty.length === 0)) return '';
  const control = run.ui
    .controls(parsed)
    .find((candidate) => (candidate.key ?? candidate.name) === key && candidate.value === value);
  return t('comparison-setting', {
    fact: control?.label ?? settingLabel(parsed, key),
    value:
      value.length > VALUE_LENGTH_MAX
        ? t('comparison-differs')
        : (control?.formatValue?.(value) ?? optionLabel(parsed, key, decodeValue(value))),
  });
}

/**
 * The keys of the settings that differ between two scenarios and that at least one sets explicitly.
 * @param {ParsedScenario} one
 * @param {ParsedScenario} other
 */
function differingKeys(one, other) {
  const explicitKeys = [...new Set([...one.given, ...other.given])];
  // Skip redundant keys: an explicit edge list covers the other graph settings, and the list of
  // faulty nodes covers their number.
  const redundantKeys = explicitKeys.includes('edges')
    ? paramKeysWithRole('graph').filter((key) => key !== 'edges')
    : [];
  const skippedKeys = [...paramKeysWithRole('text', 'label'), ...redundantKeys, 't', 'faulty'];
  const keys = explicitKeys.filter(
    (key) => !skippedKeys.includes(key) && one.values[key] !== other.values[key],
  );
  return [...(`${one.faulty}` === `${other.faulty}` ? [] : ['faulty']), ...keys];
}

const comparisonTitles = memoizeLast(
  /**
   * @param {readonly Run[]} runs
   * @param {...ParsedScenario} settings
   */
  (runs, ...settings) => {
    const sides = runs.map((run, i) => ({ run, parsed: settings[i] }));
    const keys = differingKeys(settings[0], settings[1]);
    if (keys.length === 0) return sides.map(() => t('comparison-same'));
    return sides.map((side, i) =>
      keys
        .map((key) => capitalize(settingText(key, side, sides[1 - i])))
        .filter(Boolean)
        .join(' · '),
    );
  },
);

/**
 * Computes the caption above one of two runs that are compared side by side.
 * @param {State} state both runs of its comparison must already be computed
 * @param {number} side 0 for the run before the change, 1 for the run after it
 * @returns {import('./worlds.js').Caption}
 */
export function comparisonCaption(state, side) {
  const { comparison, preview, now } = state;
  const runs = sideBySideRuns(state);
  const run = runs[side];
  const settings = /** @type {ParsedScenario[]} */ ([comparison?.parsed, preview?.parsed]);
  const { ticks } = run.trace.header;
  const name = t(side === 0 ? 'comparison-side.before' : 'comparison-side.after');
  const { verdict, label } = summaryBadge(badges(run, now));
  const hasEnded = now >= ticks;
  const endKey = hasOnlyRounds(run.trace.header) ? 'comparison-ended.untimed' : 'comparison-ended';
  return {
    name: hasEnded ? t(endKey, { name, time: timeText(ticks) }) : name,
    title: comparisonTitles(runs, ...settings)[side],
    verdict,
    label,
    text: firstSentence(
      (hasEnded ? run.ui.story(run).at(-1)?.text : run.ui.status?.(run, now)) ?? '',
    ),
  };
}

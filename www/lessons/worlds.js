// Shows the variants of a step's run side by side, each with one verdict. The algorithm's UI can
// supply its own drawing.

import { propertyTitle } from '../i18n/core-texts.js';
import { t, tIfDefined } from '../i18n/index.js';
import { hasNamedOrders } from '../trace/votes.js';
import { switchView } from '../ui/view.js';
import { lazyView } from '../views/index.js';
import { definitionText, reasonText, shownVerdict } from '../views/verdicts.js';
import { worldsView } from '../views/worlds.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Caption, World } from '../views/worlds.js' */

/**
 * Finds a property that a run has violated by the given tick.
 * @param {Run} run
 * @param {number} tick
 * @returns {string | null} the first violated property
 */
export const firstViolatedProperty = ({ trace, index }, tick) =>
  trace.header.properties.find(({ name }) => index.verdict(tick, name).violation)?.name ?? null;

/**
 * The caption of a world. It has one verdict: a violation, or else that of the
 * most important property.
 * @param {import('../store/state.js').State} state
 * @param {number} i
 * @param {World} world
 * @returns {Caption}
 */
function caption({ rules }, i, world) {
  const { run, tick } = world;
  const { header } = run.trace;
  const number = rules.worlds.length > 1 ? t('worlds-number', { world: i + 1 }) : '';
  const heading = { name: number, title: rules.worlds[i]?.label };
  const parts = run.ui.lesson?.world;
  const name =
    firstViolatedProperty(run, tick) ?? parts?.property(world) ?? header.properties[0]?.name;
  const property = header.properties.find((candidate) => candidate.name === name);
  const { verdict, violation } = shownVerdict(run, tick, name);
  if (!property || (verdict !== 'held' && !violation)) return heading;
  const specificId = parts ? `${parts.verdictKey}.${name}` : '';
  const explanation = violation ? reasonText(header, violation) : definitionText(property);
  const label = t('worlds-verdict', { name, property: propertyTitle(name), verdict });
  return {
    ...heading,
    verdict,
    label,
    text: tIfDefined(specificId, { verdict, hasNames: hasNamedOrders(header) }) ?? explanation,
  };
}

// The view is lazy because it waits for its translations.
const view = lazyView(async () => ({ mount: worldsView(caption, (run) => run.ui.lesson?.world) }));

export const mount = switchView(({ rules }) => (rules.worlds.length > 0 ? view : null));

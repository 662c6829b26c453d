// For a scenario that is too large to simulate, the core can sometimes still compute the outcome.
// This module shows that outcome as flags on the camps, with a summary sentence.

import { t } from '../../../i18n/index.js';
import { valueMarkup } from '../../../ui/values.js';
import { COMMANDER } from '../orders.js';
import { drawMarkedCamp } from './camps.js';
import { arrangeCamps } from './layout.js';
import { drawBackground } from './renderer.js';

/** @type {NonNullable<import('../../../store/algorithm-ui.js').AlgorithmUi['resultWithoutRun']>} */
export function resultWithoutRun(parsed) {
  const { n, faulty, order = null, result } = parsed;
  if (!result) return null;
  const countDecisions = (/** @type {string} */ value) =>
    result.decisions.filter((decision) => decision === value).length;
  return {
    text: t('story-computed', {
      a: countDecisions('a'),
      r: countDecisions('r'),
      attack: valueMarkup(parsed, 'a'),
      retreat: valueMarkup(parsed, 'r'),
    }),
    picture: (size) => ({
      size,
      draw(pen) {
        const layout = arrangeCamps(n, size);
        drawBackground(pen, { layout });
        for (const { id, x, y } of layout.nodes.toSorted((a, b) => a.y - b.y)) {
          const isTraitor = faulty.includes(id);
          const value = id === COMMANDER && !isTraitor ? order : result.decisions[id];
          pen.group({ x, y, scale: layout.scale }, () =>
            drawMarkedCamp(pen, layout, { isCommander: id === COMMANDER, value, isTraitor }),
          );
        }
      },
    }),
  };
}

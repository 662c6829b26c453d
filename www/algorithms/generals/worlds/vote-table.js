// Draws one of a lesson's side-by-side runs as a table of votes, without its messages.

import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { COLUMN_WIDTHS, LINE_HEIGHT } from '../graph/layout.js';
import { nameStyle } from '../graph/marks.js';
import { executionGraph, shortName } from '../graph/rounds.js';
import { drawDecisions, drawVoteSquares, equalityText, traitorColumns } from '../graph/table.js';
import { roleName } from '../orders.js';

/** The width of the rows' names, and the greatest side of a square before scaling, in px. */
const NAME_WIDTH = 66;
const SIDE_MAX = 26;

/**
 * @param {import('../../../draw/pen.js').Pen} pen
 * @param {import('../../../views/stage/scene.js').Scene} scene
 * @param {import('../../../draw/pen.js').Size} size
 */
export function drawVoteTable(pen, scene, size) {
  const { receivers } = executionGraph(scene.run);
  const margin = { x: NAME_WIDTH + COLUMN_WIDTHS.decision, y: 3 * LINE_HEIGHT + 6 };
  const room = Math.min(size.width - margin.x, size.height - margin.y);
  const row = clamp(room / receivers.length, 4, SIDE_MAX);
  const side = row * receivers.length;
  const scale = Math.min(size.width / (side + margin.x), size.height / (side + margin.y));
  const x = (size.width - scale * (side + margin.x)) / 2 + scale * NAME_WIDTH;
  const y = (size.height - scale * (side + margin.y)) / 2 + scale * 2 * LINE_HEIGHT;
  const table = { ...scene, layout: { row, isStaggered: false } };
  pen.group({ x, y, scale }, () => {
    pen.text(t('graph-column.subject'), side / 2, -LINE_HEIGHT - 4, 'axis-text');
    receivers.forEach((id, i) => {
      const name = scene.names[id] ? shortName(scene, id) : roleName(scene, id);
      pen.text(name, -NAME_WIDTH / 2, row * (i + 0.5) + 4, nameStyle(scene, id, null));
    });
    drawVoteSquares(pen, table);
    drawDecisions(pen, table, side + COLUMN_WIDTHS.decision / 2);
    for (const { column, isEqual } of traitorColumns(scene).slice(-1)) {
      const style = isEqual ? 'graph-held' : 'graph-traitor';
      pen.text(equalityText(isEqual), row * (column + 0.5), side + LINE_HEIGHT, style);
    }
  });
}

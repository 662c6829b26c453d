// The lecturer's table of homework: totals for each student and each task, what was handed in twice,
// and the same as CSV.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { download, fileName } from '../platform/browser.js';
import { csvOfCells } from '../trace/csv.js';

/** @import { Mark, Row } from './homework.js' */

/**
 * @typedef {object} HomeworkTable
 * @property {string} title of the lesson
 * @property {string[]} tasks the headings of their steps
 * @property {(Row & { right: number, note: string })[]} rows `note` says what is wrong with a code,
 *   or that it or its name is there twice
 * @property {number} counted how many codes are for this lesson, without copies
 * @property {number[]} totals by task, how many of these have it right
 */

/** @param {Mark[]} marks */
const countRight = (marks) => marks.filter((mark) => mark === 'right').length;

/** Case, spaces, accents and the order of its words do not make another name.
 * @param {string} who */
const nameKey = (who) =>
  who
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .split(/[\s,.]+/)
    .sort()
    .join('');

/** @param {string} title @param {string[]} tasks @param {Row[]} rows @returns {HomeworkTable} */
export function homeworkTable(title, tasks, rows) {
  const counted = rows.filter(({ problem }) => !problem);
  const names = counted.map(({ who }) => nameKey(who));
  /** @param {Row} row */
  function noteOf({ who, problem }) {
    if (problem) return t(`homework-problem.${problem}`);
    const key = nameKey(who);
    const count = names.filter((name) => name === key).length;
    return count > 1 ? t('homework-same-name', { count }) : '';
  }
  return {
    title,
    tasks,
    rows: rows.map((row) => ({ ...row, right: countRight(row.marks), note: noteOf(row) })),
    counted: counted.length,
    totals: tasks.map((_, task) => countRight(counted.map(({ marks }) => marks[task]))),
  };
}

/** `csvOfCells` disarms a formula at the start of a cell. But some spreadsheets also begin a cell
 * after a semicolon. @param {string} text */
const oneCell = (text) => text.replaceAll(';', ',');

/** A line for each code. Those that do not count have no marks and no total.
 * @param {HomeworkTable} table @returns {string} */
export function homeworkCsv({ tasks, rows }) {
  const heading = [t('homework-column.name'), t('homework-column.total'), ...tasks.map(oneCell)];
  const lines = rows.map(({ who, problem, marks, right, note }) => [
    oneCell(who),
    problem ? null : right,
    ...tasks.map((_, task) => (problem ? null : t(`homework-mark.${marks[task]}`))),
    note,
  ]);
  // Without a byte order mark, Excel does not read UTF-8.
  return ['\uFEFF', ...csvOfCells([[...heading, t('homework-column.note')], ...lines])].join('');
}

/** @param {HomeworkTable} table */
export function drawHomework(table) {
  const { title, tasks, rows, counted, totals } = table;
  if (rows.length === 0) return html`<p role="status">${t('homework-no-codes')}</p>`;
  const save = () =>
    download(`${fileName(title)}.csv`, new Blob([homeworkCsv(table)], { type: 'text/csv' }));
  /** @param {number} count @param {number} all */
  const share = (count, all) =>
    html`<td class="homework-total">${t('runs-count', { count, all })}</td>`;
  const row = (/** @type {HomeworkTable['rows'][0]} */ { who, problem, marks, right, note }) =>
    problem
      ? html`<tr><th scope="row">${who}</th>
          <td class="quiet" colspan=${tasks.length + 1}>${note}</td></tr>`
      : html`<tr><th scope="row">${who}${note ? html`<small>${note}</small>` : nothing}</th>
          ${share(right, tasks.length)}${marks.map(
            (mark) => html`<td class="mark-${mark}">${t(`homework-mark.${mark}`)}</td>`,
          )}</tr>`;
  return html`<p class="editor-row">
      <button data-action="save-homework" @click=${save}>${t('homework-save')}</button>
      <span role="status">${t('homework-counted', { counted, all: rows.length })}</span></p>
    <div class="homework-table" tabindex="0" role="group" aria-label=${t('homework-check')}><table>
      <thead><tr>${[t('homework-column.name'), t('homework-column.total'), ...tasks].map(
        (heading) => html`<th scope="col">${heading}</th>`,
      )}</tr></thead>
      <tbody>${rows.map(row)}</tbody>
      <tfoot><tr><th scope="row">${t('homework-column.all')}</th>
        ${share(
          totals.reduce((sum, count) => sum + count, 0),
          counted * tasks.length,
        )}${totals.map((count) => share(count, counted))}</tr></tfoot></table></div>`;
}

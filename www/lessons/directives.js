// Reads the attributes and the content of a lesson's directives.

import { t } from '../i18n/index.js';
import { readingsOf } from '../i18n/numbers.js';
import { sourceLine } from '../markdown/parse.js';
import { parseTime } from '../trace/time.js';

/** @import { Directives } from 'mdast-util-directive' */
/** @import { List, ListItem, Paragraph, PhrasingContent, RootContent } from 'mdast' */
/** @import { ReportProblem } from '../markdown/parse.js' */

/**
 * @typedef {{ value: string, label: PhrasingContent[], explanation: RootContent[],
 *   line?: number }} Choice
 */

/**
 * Returns the attributes of a directive, with functions that validate their values. Reports any
 * unknown attribute.
 * @param {Directives} node
 * @param {string[]} names the attributes that the directive allows
 * @param {ReportProblem} report
 */
export function readAttributes(node, names, report) {
  /**
   * @param {string} name
   * @param {string} got
   * @param {readonly string[]} allowed
   */
  const oneOf = (name, got, allowed) => {
    if (!allowed.includes(got)) {
      report(node, t('lesson-problem-value', { name, got, allowed: allowed.join(', ') }));
    }
    return got;
  };
  /**
   * @param {string} name
   * @param {string} got
   */
  const number = (name, got) => {
    if (!/^\d{1,10}$/.test(got))
      report(node, t('lesson-problem-value', { name, got, allowed: '0, 1, …' }));
    return Number(got);
  };

  const attributes = node.attributes ?? {};
  for (const name of Object.keys(attributes))
    oneOf(`${node.type === 'leafDirective' ? '::' : ':::'}${node.name}`, name, names);
  return { attributes, oneOf, number };
}

/**
 * @param {Directives} node
 * @param {string} name
 * @param {ReportProblem} report
 */
export function requiredAttribute(node, name, report) {
  const value = node.attributes?.[name];
  if (!value) report(node, t('lesson-problem-attribute', { part: node.name, name }));
  return value ?? '';
}

/**
 * Parses an attribute that holds a number. As in a scenario, a single point is a decimal point. A
 * comma must be unambiguous.
 * @param {Directives} node
 * @param {string} name
 * @param {ReportProblem} report
 * @returns {number} 0 if the attribute is missing
 */
export function numberAttribute(node, name, report) {
  const got = node.attributes?.[name] ?? '0';
  const readings = readingsOf(got);
  const [decimal, whole] = readings.map(String);
  if (readings.length === 0) report(node, t('lesson-problem-number', { name, got }));
  if (readings.length > 1 && got.includes(','))
    report(node, t('lesson-problem-ambiguous-number', { name, got, decimal, whole }));
  return readings[0] ?? 0;
}

/**
 * Parses an attribute that holds a time.
 * @param {Directives} node
 * @param {string} name
 * @param {ReportProblem} report
 * @returns {number | null} a tick; null if the attribute is missing or invalid
 */
export function timeAttribute(node, name, report) {
  const got = node.attributes?.[name];
  if (!got) return null;
  const ticks = parseTime(got);
  if (ticks === null)
    report(node, t('lesson-problem-value', { name, got, allowed: '0ms, 1.5s, …' }));
  return ticks;
}

/**
 * Splits a task's content at `---`. The first part is the task's text, and the second is the
 * explanation to show once the task is done.
 * @param {Directives} node
 * @returns {{ text: RootContent[], explanation: RootContent[] }}
 */
export function splitAtRule({ children }) {
  const end = children.findIndex(({ type }) => type === 'thematicBreak');
  return end < 0
    ? { text: children, explanation: [] }
    : { text: children.slice(0, end), explanation: children.slice(end + 1) };
}

/**
 * The list that holds a task's choices: the last list before the line `---`.
 * @param {Directives} node
 * @returns {List | undefined}
 */
export const choiceList = (node) =>
  splitAtRule(node).text.findLast((child) => child.type === 'list');

/**
 * @param {Directives} node
 * @returns {RootContent[]}
 */
export function textBeforeList(node) {
  const { text } = splitAtRule(node);
  const list = choiceList(node);
  return list ? text.slice(0, text.indexOf(list)) : text;
}

/**
 * Parses a task's choices. Each list item begins with its value in backticks.
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Choice[]}
 */
export const parseChoices = (node, report) =>
  (choiceList(node)?.children ?? []).flatMap((item) => parseChoice(item, report));

/**
 * @param {ListItem} item
 * @param {ReportProblem} report
 * @returns {Choice[]}
 */
function parseChoice(item, report) {
  const [first, ...explanation] = item.children;
  const [code, ...label] = /** @type {Paragraph | undefined} */ (first)?.children ?? [];
  if (code?.type !== 'inlineCode') {
    report(item, t('lesson-problem-backticks'));
    return [];
  }
  return [{ value: code.value, label, explanation, line: sourceLine(item) }];
}

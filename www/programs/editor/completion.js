// Provides code completion and help texts for `me.`, `message.` and the handlers.

import { syntaxTree } from '@codemirror/language';
import { t } from '../../i18n/index.js';
import { membersOf } from './api.js';

/** @import { CompletionContext, CompletionResult } from '@codemirror/autocomplete' */
/** @import { EditorState } from '@codemirror/state' */

const TEXT_NODE_TYPES = ['Comment', 'String', 'FormatString'];

/**
 * @param {EditorState} state
 * @param {number} position
 */
const isInText = (state, position) =>
  TEXT_NODE_TYPES.includes(syntaxTree(state).resolveInner(position, -1).name);

/**
 * Finds out whether the name at a position is an attribute of `me` or of `message`. A program may
 * use its own names for these parameters of `receive`.
 * @param {EditorState} state
 * @param {number} position
 * @returns {{ group: 'me' | 'message', variable: string } | null}
 */
function ownerAt({ doc }, position) {
  const [, variable] = /(\w+)\.$/.exec(doc.sliceString(doc.lineAt(position).from, position)) ?? [];
  if (!variable) return null;
  const [, me, message] = /^def receive\(\s*(\w+)[^,]*,\s*(\w+)/m.exec(doc.toString()) ?? [];
  if (['me', me].includes(variable)) return { group: 'me', variable };
  return ['message', message].includes(variable) ? { group: 'message', variable } : null;
}

/**
 * The attributes of a variable that the program uses, apart from the one being typed at `position`.
 * @param {EditorState} state
 * @param {string} variable
 * @param {number} position
 */
const usedAttributes = (state, variable, position) =>
  [...state.doc.toString().matchAll(new RegExp(`(?<=\\b${variable}\\.)\\w+`, 'g'))]
    .filter(({ index }) => index !== position && !isInText(state, index))
    .map(([name]) => name);

/**
 * The keyword arguments that the program passes to `send` and `broadcast`, which become message
 * fields.
 * @param {EditorState} state
 */
function sentFields(state) {
  /** @type {string[]} */
  const names = [];
  syntaxTree(state).iterate({
    enter({ name, node }) {
      if (name !== 'ArgList' || !node.parent) return;
      if (!/\.(send|broadcast)$/.test(state.sliceDoc(node.parent.from, node.from))) return;
      for (const { prevSibling: keyword } of node.getChildren('AssignOp')) {
        if (keyword) names.push(state.sliceDoc(keyword.from, keyword.to));
      }
    },
  });
  return names.filter((name) => name !== 'to');
}

/**
 * The handlers that the program does not have yet.
 * @param {EditorState} state
 */
const missingHandlers = (state) =>
  membersOf('handlers')
    .filter(({ name }) => !new RegExp(`^def ${name}\\(`, 'm').test(state.doc.toString()))
    .map(({ name, parameters, help }) => ({
      label: name,
      detail: parameters,
      apply: `${name}${parameters}:`,
      info: help,
    }));

/**
 * The CodeMirror completion source for handlers and for attributes of `me` and `message`. The
 * program's own names are listed first.
 * @param {CompletionContext} context
 * @returns {CompletionResult | null}
 */
export function completionSource(context) {
  const { state, pos } = context;
  if (isInText(state, pos)) return null;
  const from = context.matchBefore(/\w+/)?.from ?? pos;
  const line = state.doc.lineAt(pos);
  if (/^def \w*$/.test(line.text) && from === line.from + 'def '.length) {
    return { from, options: missingHandlers(state) };
  }
  const owner = ownerAt(state, from);
  if (!owner) return null;
  const members = membersOf(owner.group);
  const usedNames = usedAttributes(state, owner.variable, from);
  const programNames = new Set(
    owner.group === 'me' ? usedNames : [...sentFields(state), ...usedNames],
  );
  for (const { name } of members) programNames.delete(name);
  return {
    from,
    validFor: /^\w*$/,
    options: [
      ...[...programNames].map((label) => ({
        label,
        boost: 1,
        info: t(`editor-own.${owner.group}`),
      })),
      ...members.map(({ name, parameters, help }) => ({
        label: name,
        detail: parameters,
        info: help,
      })),
    ],
  };
}

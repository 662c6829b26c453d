// The editor for programs: CodeMirror with Python. It stands in a shadow root, where its styles
// keep to the page's policy. Loaded only when the view is opened.

import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { python } from '@codemirror/lang-python';
import { HighlightStyle, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { EditorState, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { markIn, strikeChanges } from './struck-lines.js';

export { tools } from './tools.js';

/** @typedef {{ ran: number[], fault: number | null }} Marks lines, from 1 */
/** @typedef {ReturnType<typeof createEditor>} Editor */

const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.controlKeyword], color: 'var(--accent)' },
  { tag: [tags.string, tags.special(tags.string)], color: 'var(--held)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--attack)' },
  { tag: tags.comment, color: 'var(--ink-2)' },
  { tag: [tags.definition(tags.function(tags.variableName))], color: 'var(--retreat)' },
]);

const LOOK = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'var(--surface)', color: 'var(--ink)', fontSize: '14px' },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'var(--sunken)', color: 'var(--ink-2)', border: 'none' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-content ::selection': { backgroundColor: 'var(--line-2)' },
  '.cm-activeLine': { backgroundColor: 'transparent', boxShadow: 'inset 0 0 0 1px var(--line-2)' },
  '.cm-activeLineGutter': { backgroundColor: 'var(--line-2)', color: 'var(--ink)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '34px', cursor: 'pointer' },
  '.cm-lineNumbers .cm-gutterElement:hover': { textDecoration: 'line-through' },
  '.line-struck, .line-struck *': { color: 'var(--ink-2)', textDecoration: 'line-through' },
  '.line-ran': { backgroundColor: 'var(--accent-soft)' },
  '.line-fault': { boxShadow: 'inset 4px 0 var(--violated)' },
});

/** @type {import('@codemirror/state').StateEffectType<Marks>} */
const mark = StateEffect.define();
const RAN = Decoration.line({ class: 'line-ran' });
const FAULT = Decoration.line({ class: 'line-fault' });
const STRUCK = Decoration.line({ class: 'line-struck' });
const HIDDEN = Decoration.replace({});

/** @param {EditorState} state @param {Marks} marks */
function decorations({ doc }, { ran, fault }) {
  const lines = [...new Set([...ran, ...(fault ? [fault] : [])])].sort((one, two) => one - two);
  return Decoration.set(
    lines
      .filter((line) => line >= 1 && line <= doc.lines)
      .flatMap((line) => {
        const { from, text } = doc.line(line);
        return [
          ...(ran.includes(line) && !markIn(text) ? [RAN.range(from)] : []),
          ...(line === fault ? [FAULT.range(from)] : []),
        ];
      }),
  );
}

/** The marked lines move with the text. */
const marked = StateField.define({
  create: () => Decoration.none,
  update: (before, transaction) =>
    transaction.effects.reduce(
      (found, effect) => (effect.is(mark) ? decorations(transaction.state, effect.value) : found),
      before.map(transaction.changes),
    ),
  provide: (field) => EditorView.decorations.from(field),
});

/** Lines that are out are struck through, and their marks are hidden. @param {EditorState} state */
function struckLines({ doc }) {
  const lines = Array.from({ length: doc.lines }, (_, position) => doc.line(position + 1));
  return Decoration.set(
    lines.flatMap(({ from, text }) => {
      const mark = markIn(text);
      return mark ? [STRUCK.range(from), HIDDEN.range(from + mark.from, from + mark.to)] : [];
    }),
    true,
  );
}

const struck = StateField.define({
  create: struckLines,
  update: (before, { docChanged, state }) => (docChanged ? struckLines(state) : before),
  provide: (field) => EditorView.decorations.from(field),
});

/** @typedef {{ number: number, text: string, isStruck: boolean }} Line */

/**
 * @param {HTMLElement} el
 * @param {object} options
 * @param {string} options.label
 * @param {() => void} options.run
 * @param {(text: string) => void} options.typed
 * @param {() => void} options.changed the text, or the line with the cursor
 */
export function createEditor(el, { label, run, typed, changed }) {
  const root = el.shadowRoot ?? el.attachShadow({ mode: 'open' });
  const go = () => {
    run();
    return true;
  };
  /** Takes a line out of the program, or puts it back, and runs the program. */
  const strike = (/** @type {number} */ number) => {
    const changes = strikeChanges(view.state, number);
    if (changes.length === 0) return;
    view.dispatch({ changes });
    view.dispatch({ selection: { anchor: view.state.doc.line(number).from } });
    run();
  };
  const extensions = [
    lineNumbers({
      domEventHandlers: {
        click: (_, { from }) => {
          strike(view.state.doc.lineAt(from).number);
          return true;
        },
      },
    }),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    history(),
    python(),
    indentUnit.of('    '),
    syntaxHighlighting(COLOURS),
    LOOK,
    marked,
    struck,
    EditorView.lineWrapping,
    EditorState.tabSize.of(4),
    EditorView.contentAttributes.of({ 'aria-label': label }),
    // The page opens a dropped file. CodeMirror would also insert it into this document.
    EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
    EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
      if (docChanged) typed(state.doc.toString());
      if (docChanged || selectionSet) changed();
    }),
    keymap.of([
      { key: 'Ctrl-Enter', mac: 'Cmd-Enter', run: go },
      indentWithTab,
      ...defaultKeymap,
      ...historyKeymap,
    ]),
  ];
  const view = new EditorView({ extensions, root, parent: root });
  return {
    /** The line with the cursor. @returns {Line} */
    line: () => {
      const { number, text: content } = view.state.doc.lineAt(view.state.selection.main.head);
      return { number, text: content, isStruck: markIn(content) !== null };
    },
    strike,
    /** An edit that can be undone. @param {{ from: number, to: number, insert: string }} changes */
    change: (changes) => view.dispatch({ changes }),
    /** Shows another document. Undo must not write the one before into it. @param {string} doc */
    replace: (doc) => view.setState(EditorState.create({ doc, extensions })),
    /** @param {Marks} marks */
    mark: (marks) => view.dispatch({ effects: mark.of(marks) }),
    destroy: () => view.destroy(),
  };
}

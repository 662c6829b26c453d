// The program editor, which is CodeMirror with Python support. It is loaded only when the "Code"
// tab is opened. It is mounted in a shadow root, so that its styles comply with the page's content
// security policy.

import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { python } from '@codemirror/lang-python';
import {
  HighlightStyle,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { EditorState, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
  tooltips,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { errorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { clamp } from '../../trace/clamp.js';
import { programBody } from '../first-line.js';
import { completionSource } from './completion.js';

/** @import { Diagnostic } from '@codemirror/lint' */
/** @import { InputError } from '../../pkg/types.js' */
/**
 * @typedef {{ ran: number[], failed: number | null }} Marks the line numbers to highlight, counted
 *   from 1: those that ran, and the one that failed
 */
/**
 * @typedef {{ replacesAll: boolean, direction?: 'undo' | 'redo' }} EditKind
 */
/** @typedef {ReturnType<typeof createEditor>} Editor */

const SYNTAX_HIGHLIGHTING = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--held)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--attack)' },
  { tag: tags.comment, color: 'var(--ink-2)' },
  { tag: tags.definition(tags.function(tags.variableName)), color: 'var(--retreat)' },
]);

const THEME = EditorView.theme({
  '&': {
    height: '100%',
    backgroundColor: 'var(--surface)',
    color: 'var(--ink)',
    fontSize: '0.8125rem',
  },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'var(--sunken)', color: 'var(--ink-2)', border: 'none' },
  '.cm-content ::selection': { backgroundColor: 'var(--line-2)' },
  '.cm-activeLine': { backgroundColor: 'transparent', boxShadow: 'inset 0 0 0 1px var(--line-2)' },
  '.cm-activeLineGutter': { backgroundColor: 'var(--line-2)', color: 'var(--ink)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '34px' },
  '.line-ran': { backgroundColor: 'var(--accent-soft)' },
  '.line-failed': { boxShadow: 'inset 4px 0 var(--violated)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--violated)',
    textDecorationSkipInk: 'none',
  },
  '.cm-lintPoint:after, .cm-diagnostic-error': {
    borderBottomColor: 'var(--violated)',
    borderLeftColor: 'var(--violated)',
  },
  '.cm-tooltip': {
    border: '1px solid var(--control)',
    borderRadius: '4px',
    backgroundColor: 'var(--surface)',
    fontFamily: 'var(--sans)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    backgroundColor: 'var(--accent)',
    color: 'var(--surface)',
  },
  '.cm-completionDetail': { margin: 0, fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': { whiteSpace: 'normal' },
  '.cm-tooltip-hover': { maxWidth: 'min(32em, 90%)' },
});

/** How long the user must pause before the text is checked. */
const LINT_DELAY_MS = 600;

/**
 * The document offset nearest to a line and column. Both count from 1, and columns count
 * characters.
 * @param {EditorState} state
 * @param {number} line
 * @param {number} [column] by default, the first character after the indentation
 */
function documentOffset({ doc }, line, column) {
  const { from, text } = doc.line(clamp(line, 1, doc.lines));
  return from + (column ? [...text].slice(0, column - 1).join('').length : text.search(/\S|$/));
}

/**
 * @param {EditorState} state
 * @param {InputError | undefined} error
 * @returns {Diagnostic[]}
 */
function toDiagnostics(state, error) {
  if (error?.allowed.type !== 'program_error') return [];
  const from = documentOffset(state, error.allowed.line, error.allowed.column);
  const to = clamp(state.wordAt(from)?.to ?? 0, from + 1, state.doc.lineAt(from).to);
  return [{ from, to, severity: 'error', message: errorText(error) }];
}

/** @type {import('@codemirror/state').StateEffectType<Marks>} */
const setMarks = StateEffect.define();
const RAN_LINE = Decoration.line({ class: 'line-ran' });
const FAILED_LINE = Decoration.line({ class: 'line-failed' });

/**
 * @param {EditorState} state
 * @param {Marks} marks
 */
function decorations({ doc }, { ran, failed }) {
  /**
   * @param {Decoration} decoration
   * @param {number | null} line
   */
  const at = (decoration, line) =>
    line && line <= doc.lines ? decoration.range(doc.line(line).from) : [];
  return Decoration.set(
    [[...new Set(ran)].flatMap((line) => at(RAN_LINE, line)), at(FAILED_LINE, failed)].flat(),
    true,
  );
}

/**
 * The editor state for the highlighted lines. The highlights move with the text as it is edited.
 */
const markedLines = StateField.define({
  create: () => Decoration.none,
  update: (before, transaction) =>
    transaction.effects.reduce(
      (current, effect) =>
        effect.is(setMarks) ? decorations(transaction.state, effect.value) : current,
      before.map(transaction.changes),
    ),
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * Whether an edit leaves nothing of the program, apart from white space and its `# bivouac:` line.
 * @param {import('@codemirror/view').ViewUpdate} update
 */
function replacesAll({ startState: { doc }, changes }) {
  let keptText = '';
  changes.iterGaps((from, _, length) => (keptText += doc.sliceString(from, from + length)));
  const hadCode = programBody(doc.toString()).trim() !== '';
  return (hadCode ? programBody(keptText) : keptText).trim() === '';
}

/**
 * Creates the editor in an element.
 * @param {HTMLElement} el
 * @param {object} options
 * @param {string} options.label
 * @param {() => Promise<unknown>} options.run
 * @param {(text: string, kind: EditKind) => void} options.typed
 * @param {() => Promise<InputError | undefined>} options.lint returns the error that prevents the text
 *   from running, if any
 */
export function createEditor(el, { label, run, typed, lint }) {
  const root = el.attachShadow({ mode: 'open' });
  const extensions = [
    lineNumbers(),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    history(),
    python(),
    indentUnit.of('    '),
    indentOnInput(),
    syntaxHighlighting(SYNTAX_HIGHLIGHTING),
    autocompletion({ override: [completionSource], icons: false }),
    // Keep tooltips inside the editor, because the panel clips anything outside it.
    tooltips({ position: 'absolute', tooltipSpace: ({ dom }) => dom.getBoundingClientRect() }),
    linter(async ({ state }) => toDiagnostics(state, await lint()), { delay: LINT_DELAY_MS }),
    EditorState.phrases.of({
      Completions: t('editor-phrase.completions'),
      'Selection deleted': t('editor-phrase.deleted'),
    }),
    THEME,
    markedLines,
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    // Ignore dropped files: the page opens them, and CodeMirror would also insert their text.
    EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
    EditorView.updateListener.of((update) => {
      if (!update.docChanged) return;
      const direction = /** @type {const} */ (['undo', 'redo']).find((event) =>
        update.transactions.some((one) => one.isUserEvent(event)),
      );
      typed(update.state.doc.toString(), { replacesAll: replacesAll(update), direction });
    }),
    keymap.of([
      // On a Mac, `Mod` is Command, but the hint below the editor names Ctrl.
      ...['Mod-Enter', 'Ctrl-Enter'].map((key) => ({ key, run: () => Boolean(run()) })),
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
      ...defaultKeymap,
      ...historyKeymap,
    ]),
  ];
  const view = new EditorView({ extensions, root, parent: root });
  return {
    /**
     * Scrolls the editor to a line, but not the page.
     * @param {number} line
     */
    reveal(line) {
      const { top } = view.lineBlockAt(documentOffset(view.state, line));
      view.scrollDOM.scrollTop = top - 0.6 * view.scrollDOM.clientHeight;
    },
    /**
     * Moves the cursor to a line and column, and focuses the editor.
     * @param {number} line
     * @param {number} [column]
     */
    goTo(line, column) {
      const anchor = documentOffset(view.state, line, column);
      view.dispatch({ selection: { anchor }, scrollIntoView: true });
      view.focus();
    },
    /**
     * Shows another text. If only the first line differs, this is an edit that the user can undo.
     * Otherwise the undo history is reset, so that Undo cannot bring back another document.
     * @param {string} doc
     */
    replace(doc) {
      const body = programBody(doc);
      if (!body.trim() || body !== programBody(view.state.doc.toString()))
        return view.setState(EditorState.create({ doc, extensions }));
      const insert = doc.slice(0, -body.length);
      view.dispatch({ changes: { from: 0, to: view.state.doc.length - body.length, insert } });
    },
    /** @param {Marks} marks */
    mark: (marks) => view.dispatch({ effects: setMarks.of(marks) }),
  };
}

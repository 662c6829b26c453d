// Takes a line out of a program and puts it back. What is out stays in the text as a comment, with
// `pass` in its place, so the text is still a program in Python.

import { ensureSyntaxTree } from '@codemirror/language';

/** @import { ChangeSpec, EditorState, Text } from '@codemirror/state' */
/** @import { SyntaxNode } from '@lezer/common' */

/** What stands before the first line that is out, and before those that went with it. */
const FIRST = 'pass  #~ ';
const BRANCH = '#~ ';
const MORE = '#~~ ';
const MARK = /^(\s*)((?:pass {2})?#~ |#~~ )/;
/** The branches of a statement: `pass` cannot take their place. */
const BRANCHES = ['elif', 'else'];
const PARSE_MS = 5000;

/** @param {string} text a line
 * @returns {{ from: number, to: number } | null} where its mark stands, if it is out */
export function markIn(text) {
  const [, indent, mark] = MARK.exec(text) ?? [];
  return mark === undefined ? null : { from: indent.length, to: indent.length + mark.length };
}

/** @param {Text} doc @param {number} number */
const isContinuation = (doc, number) =>
  number > 0 && number <= doc.lines && doc.line(number).text.trimStart().startsWith(MORE);

/** The lines that were taken out together. @param {Text} doc @param {number} number one of them */
function takenTogether(doc, number) {
  let [first, last] = [number, number];
  while (isContinuation(doc, first)) first -= 1;
  while (isContinuation(doc, last + 1)) last += 1;
  return { first, last };
}

/** The innermost statement on a line with its block, or the branch that begins there.
 * @param {EditorState} state @param {number} number
 * @returns {{ first: number, last: number, isBranch: boolean } | null} null: there is none */
function statementAt(state, number) {
  const { doc } = state;
  const { from, text } = doc.line(number);
  const tree = ensureSyntaxTree(state, doc.length, PARSE_MS);
  let node = tree?.resolveInner(from + text.search(/\S|$/), 1) ?? null;
  if (!node || !text.trim() || node.name === 'Comment') return null;
  const isBranch = BRANCHES.includes(node.name);
  /** @type {SyntaxNode | null} */
  let end = node;
  if (isBranch) while (end && end.name !== 'Body') end = end.nextSibling;
  else {
    while (node.parent && !['Script', 'Body'].includes(node.parent.name)) node = node.parent;
    end = node;
  }
  const { to } = end ?? node;
  // A block ends where the next line begins, or after comments that belong to nothing.
  const length = doc.sliceString(from, to).trimEnd().length;
  return {
    first: doc.lineAt(Math.min(node.from, from + text.length)).number,
    last: doc.lineAt(from + length).number,
    isBranch,
  };
}

/**
 * What takes the statement on a line out of a program, or puts it back.
 * @param {EditorState} state @param {number} number of the line
 * @returns {ChangeSpec[]} nothing where no statement is
 */
export function strikeChanges(state, number) {
  const { doc } = state;
  const lines = (/** @type {{ first: number, last: number }} */ { first, last }) =>
    Array.from({ length: last - first + 1 }, (_, position) => doc.line(first + position));
  if (markIn(doc.line(number).text)) {
    return lines(takenTogether(doc, number)).flatMap(({ from, text }) => {
      const mark = markIn(text);
      return mark ? [{ from: from + mark.from, to: from + mark.to }] : [];
    });
  }
  const statement = statementAt(state, number);
  return statement
    ? lines(statement).map(({ from, text }, position) => ({
        from: from + text.search(/\S|$/),
        insert: position > 0 ? MORE : statement.isBranch ? BRANCH : FIRST,
      }))
    : [];
}

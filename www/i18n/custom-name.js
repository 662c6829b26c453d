// Makes names from a scenario safe to use in sentences. A name in a right-to-left script does not
// change the order of the words around it, and braces in a name are not read as markup.

/** Letters of right-to-left scripts, such as Hebrew and Arabic. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const FIRST_STRONG_ISOLATE = '\u2068';
const POP_ISOLATE = '\u2069';
/**
 * The invisible word joiner. Inserted after a brace, it stops the brace from being read as value
 * markup. After the full stop of “Dr. No”, it stops a headline from ending there.
 */
const WORD_JOINER = '\u2060';

/**
 * Makes a user-supplied name safe to insert into a translated sentence.
 * @param {string} name
 */
export function isolateName(name) {
  const escaped = name.replace(/\{|[.?!](?!\S)/g, `$&${WORD_JOINER}`);
  return RIGHT_TO_LEFT.test(escaped) ? `${FIRST_STRONG_ISOLATE}${escaped}${POP_ISOLATE}` : escaped;
}

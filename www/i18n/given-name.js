// Makes names from a scenario safe to use in sentences. A name in a right-to-left script does not
// change the order of the words around it, and braces in a name are not read as markup.

/** Letters of right-to-left scripts, such as Hebrew and Arabic. */
const FROM_THE_RIGHT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const ISOLATE = '\u2068';
const END = '\u2069';
/**
 * The invisible word joiner. Inserted after a brace, it stops the brace from being read as value
 * markup. After the full stop of “Dr. No”, it stops a headline from ending there.
 */
const JOINER = '\u2060';

/**
 * Makes a user-supplied name safe to insert into a translated sentence.
 * @param {string} name
 */
export function isolateName(name) {
  const plain = name.replace(/\{|[.?!](?!\S)/g, `$&${JOINER}`);
  return FROM_THE_RIGHT.test(plain) ? `${ISOLATE}${plain}${END}` : plain;
}

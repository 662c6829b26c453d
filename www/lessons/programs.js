// Inlines the Python programs of the built-in lessons. The programs are files in
// lessons/content/programs, and a scenario refers to one with `py=NAME.py`.

/**
 * Replaces each `py=NAME.py` in a lesson's text with the URL-encoded content of that file.
 * @param {string} text
 * @param {(file: string) => string} read
 * @returns {string}
 */
export const withPrograms = (text, read) =>
  text.replace(/(?<=&py=)[\w-]+\.py/g, (file) => encodeURIComponent(read(file)));

// Inlines the Python programs of the built-in lessons. They are files in lessons/content/programs,
// which a lesson's scenario names as `py=NAME.py`.

/**
 * Replaces each `py=NAME.py` in a lesson's text with the URL-encoded content of that file.
 * @param {string} text
 * @param {(file: string) => string} read
 * @returns {string}
 */
export const withPrograms = (text, read) =>
  text.replace(/(?<=&py=)[\w-]+\.py/g, (file) => encodeURIComponent(read(file)));

// The programs of the page's own lessons are files in lessons/content/programs. A lesson names one
// in a scenario as `py=NAME.py`.

/**
 * @param {string} text of a lesson
 * @param {(file: string) => string} read
 * @returns {string} the text with each program in place of its name
 */
export const withPrograms = (text, read) =>
  text.replace(/(?<=&py=)[\w-]+\.py/g, (file) => encodeURIComponent(read(file)));

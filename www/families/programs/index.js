// Algorithms in Python: the library's and the reader's.

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'programs',
};

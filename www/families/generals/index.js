// Oral messages, OM(m), and the two generals.

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'generals',
};

// Majority among all, majority among neighbours, and Ben-Or.

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'votes',
};

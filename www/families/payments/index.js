// Gossip and the lottery.

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'payments',
};

// What agreement, validity and termination mean, and how far the run shown keeps to them, in
// English: for the tooltips of the verdicts. The glossary has the same definitions.

/** Among generals. */
export const GENERALS = {
  agreement: 'All loyal generals decide the same.',
  validity: 'The loyal generals obey a loyal commander.',
  termination: 'Every loyal general decides.',
};
/** In networks; what is valid depends on the algorithm. */
export const PEERS = {
  agreement: 'All honest peers decide the same.',
  termination: 'Every honest peer decides.',
  majority: 'The honest peers decide the value that was most common among them at the start.',
  benor: 'If all honest peers start with the same value, they decide this value.',
  payments: 'The honest peers decide a version that one of them had received.',
};

export const generalsHelp = {
  agreement: {
    held: `${GENERALS.agreement} They did.`,
    violated: `${GENERALS.agreement} Here they did not.`,
    undecided: `${GENERALS.agreement} Some have not decided yet.`,
  },
  validity: {
    held: `${GENERALS.validity} They did.`,
    violated: `${GENERALS.validity} Here at least one of them disobeyed.`,
    vacuous: `${GENERALS.validity} Here the commander is a traitor, so nobody has to obey.`,
    undecided: `${GENERALS.validity} Some have not decided yet.`,
  },
  termination: {
    reached: `${GENERALS.termination} They did.`,
    capped: `${GENERALS.termination} Here the run ended before that.`,
    undecided: `${GENERALS.termination} Some have not decided yet.`,
  },
};

export const majorityHelp = {
  agreement: {
    held: `${PEERS.agreement} They did.`,
    violated: `${PEERS.agreement} Here they did not.`,
    undecided: `${PEERS.agreement} They do not hold the same value yet.`,
  },
  validity: {
    held: `${PEERS.majority} They did.`,
    violated: `${PEERS.majority} Here they decided another value.`,
    vacuous: `${PEERS.majority} Here they did not agree.`,
    undecided: `${PEERS.majority} They have not decided yet.`,
  },
  termination: {
    reached: `${PEERS.termination} They did.`,
    capped: `${PEERS.termination} Here the vote stopped before that.`,
    undecided: `${PEERS.termination} The vote is still running.`,
  },
};

/** What is valid, and when any value is. @param {string} promise @param {string} vacuous */
const validity = (promise, vacuous) => ({
  held: `${promise} Here this is true.`,
  violated: `${promise} Here this is not true.`,
  vacuous: `${promise} ${vacuous}`,
  undecided: `${promise} Some have not decided yet.`,
});

export const benorHelp = {
  agreement: {
    held: `${PEERS.agreement} They did.`,
    violated: `${PEERS.agreement} Here they did not.`,
    undecided: `${PEERS.agreement} Some have not decided yet.`,
  },
  validity: validity(
    PEERS.benor,
    'Here they start with different values, so they may decide any of them.',
  ),
  termination: {
    reached: `${PEERS.termination} They did.`,
    capped: `${PEERS.termination} Here the run stopped before that.`,
    undecided: `${PEERS.termination} Some have not decided yet.`,
  },
};

const ofSender = validity(
  'If peer 0 is honest, all honest peers decide the value that it starts with.',
  'Here peer 0 is faulty, so they may decide any value.',
);

/** What is valid for a reader's program, by the setting. */
export const promiseHelp = {
  unanimous: benorHelp.validity,
  sender: ofSender,
  order: ofSender,
  commit: validity(
    'The honest peers decide A only if all of them start with A.',
    'Here all start with A, so they may decide any value.',
  ),
};

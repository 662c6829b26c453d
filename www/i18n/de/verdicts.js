// What agreement, validity and termination mean, and how far the run shown keeps to them, in
// German: for the tooltips of the verdicts. The glossary has the same definitions.

/** Among generals. */
export const GENERALS = {
  agreement: 'Alle loyalen Generäle entscheiden gleich.',
  validity: 'Die loyalen Generäle gehorchen einem loyalen Befehlshaber.',
  termination: 'Jeder loyale General entscheidet sich.',
};
/** In networks; what is valid depends on the algorithm. */
export const PEERS = {
  agreement: 'Alle ehrlichen Peers entscheiden gleich.',
  termination: 'Jeder ehrliche Peer entscheidet sich.',
  majority:
    'Die ehrlichen Peers entscheiden sich für den Wert, der unter ihnen am Anfang am ' +
    'häufigsten war.',
  benor:
    'Wenn alle ehrlichen Peers mit demselben Wert beginnen, entscheiden sie sich für diesen ' +
    'Wert.',
  payments:
    'Die ehrlichen Peers entscheiden sich für eine Version, die einer von ihnen bekommen ' +
    'hatte.',
};

export const generalsHelp = {
  agreement: {
    held: `${GENERALS.agreement} So war es.`,
    violated: `${GENERALS.agreement} Hier war es nicht so.`,
    undecided: `${GENERALS.agreement} Einige haben sich noch nicht entschieden.`,
  },
  validity: {
    held: `${GENERALS.validity} So war es.`,
    violated: `${GENERALS.validity} Hier hat mindestens einer nicht gehorcht.`,
    vacuous:
      `${GENERALS.validity} Hier ist der Befehlshaber ein Verräter, also muss niemand ` +
      'gehorchen.',
    undecided: `${GENERALS.validity} Einige haben sich noch nicht entschieden.`,
  },
  termination: {
    reached: `${GENERALS.termination} So war es.`,
    capped: `${GENERALS.termination} Hier endete der Lauf vorher.`,
    undecided: `${GENERALS.termination} Einige haben sich noch nicht entschieden.`,
  },
};

export const majorityHelp = {
  agreement: {
    held: `${PEERS.agreement} So war es.`,
    violated: `${PEERS.agreement} Hier war es nicht so.`,
    undecided: `${PEERS.agreement} Sie halten noch nicht alle denselben Wert.`,
  },
  validity: {
    held: `${PEERS.majority} So war es.`,
    violated: `${PEERS.majority} Hier haben sie sich für einen anderen Wert entschieden.`,
    vacuous: `${PEERS.majority} Hier haben sie sich nicht geeinigt.`,
    undecided: `${PEERS.majority} Sie haben sich noch nicht entschieden.`,
  },
  termination: {
    reached: `${PEERS.termination} So war es.`,
    capped: `${PEERS.termination} Hier endete die Abstimmung vorher.`,
    undecided: `${PEERS.termination} Die Abstimmung läuft noch.`,
  },
};

/** What is valid, and when any value is. @param {string} promise @param {string} vacuous */
const validity = (promise, vacuous) => ({
  held: `${promise} Hier stimmt das.`,
  violated: `${promise} Hier stimmt das nicht.`,
  vacuous: `${promise} ${vacuous}`,
  undecided: `${promise} Einige haben sich noch nicht entschieden.`,
});

export const benorHelp = {
  agreement: {
    held: `${PEERS.agreement} So war es.`,
    violated: `${PEERS.agreement} Hier war es nicht so.`,
    undecided: `${PEERS.agreement} Einige haben sich noch nicht entschieden.`,
  },
  validity: validity(
    PEERS.benor,
    'Hier beginnen sie mit verschiedenen Werten und dürfen sich für jeden davon entscheiden.',
  ),
  termination: {
    reached: `${PEERS.termination} So war es.`,
    capped: `${PEERS.termination} Hier endete der Lauf vorher.`,
    undecided: `${PEERS.termination} Einige haben sich noch nicht entschieden.`,
  },
};

const ofSender = validity(
  'Wenn Peer 0 ehrlich ist, entscheiden sich alle ehrlichen Peers für den Wert, ' +
    'mit dem er beginnt.',
  'Hier ist Peer 0 fehlerhaft, also dürfen sie sich für jeden Wert entscheiden.',
);

/** What is valid for a reader's program, by the setting. */
export const promiseHelp = {
  unanimous: benorHelp.validity,
  sender: ofSender,
  order: ofSender,
  commit: validity(
    'Die ehrlichen Peers entscheiden sich nur dann für A, wenn alle von ihnen mit A ' + 'beginnen.',
    'Hier beginnen alle mit A, also dürfen sie sich für jeden Wert entscheiden.',
  ),
};

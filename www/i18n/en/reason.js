// Why a run of generals ended as it did, and what to try next, in English.

/** @param {number} count */
const times = (count) => ['never', 'once', 'twice'][count] ?? `${count} times`;

export const reason = Object.freeze({
  /** @param {string} name @param {number} attack @param {number} retreat messages that it heard */
  heard: (name, attack, retreat) =>
    attack === 0 || retreat === 0
      ? `${name} heard only ${attack === 0 ? '{r:retreat}' : '{a:attack}'}.`
      : `${name} heard {a:attack} ${times(attack)} and {r:retreat} ${times(retreat)}.`,
  tie: 'A tie means {r:retreat}.',
  next: {
    general: 'Next: add a general',
    traitor: 'Next: add a traitor',
    rule: 'Next: count each general once',
    relay: 'Next: pass messages on once more',
  },
});

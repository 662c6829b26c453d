// Why a run of generals ended as it did, and what to try next, in German.

/** @param {number} count */
const times = (count) => ['nie', 'einmal', 'zweimal'][count] ?? `${count}-mal`;

export const reason = Object.freeze({
  /** @param {string} name @param {number} attack @param {number} retreat messages that it heard */
  heard: (name, attack, retreat) =>
    attack === 0 || retreat === 0
      ? `${name} hat nur ${attack === 0 ? '{r:Rückzug}' : '{a:Angriff}'} gehört.`
      : `${name} hat ${times(attack)} {a:Angriff} und ${times(retreat)} {r:Rückzug} gehört.`,
  tie: 'Gleichstand bedeutet {r:Rückzug}.',
  next: {
    general: 'Weiter: ein General mehr',
    traitor: 'Weiter: ein Verräter mehr',
    rule: 'Weiter: jeden General einmal zählen',
    relay: 'Weiter: einmal öfter weitergeben',
  },
});

// The words of the votes chart in German.

import { plural } from './format.js';

export const votesChart = Object.freeze({
  title:
    'Stimmen: wie viele ehrliche Peers welchen Wert halten, und der Wert jedes Peers nach ' +
    'jeder Runde',
  /** @param {number} loyal */
  chart: (loyal) => `Werte von ${plural(loyal, 'ehrlichen Peer', 'ehrlichen Peers')}`,
  strip: 'Der Wert jedes Peers nach jeder Runde',
  seek: 'Klicke, um dorthin zu gehen',
  start: 'Anfang',
  faulty: 'umrandet: fehlerhaft',
  later: 'blass: später',
  decided: 'Balken: entschieden',
  coin: 'Kreis: Wert von seiner Münze',
  proposal: 'davor: sein Vorschlag, ? für keinen',
  /** @param {number} every */
  peersThinned: (every) => `jeder ${every}. Peer`,
  /** @param {number} every */
  roundsThinned: (every) => `jede ${every}. Runde`,
});

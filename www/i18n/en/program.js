// The view with the program that all peers run, in English.

import { number, plural } from './format.js';

export const program = {
  own: 'Your own algorithm',
  run: 'Run',
  editor: 'Program in Python',
  keys: 'Ctrl+Enter. Escape and Tab leave the editor.',
  library: 'Open a program',
  aim: (/** @type {number} */ f, /** @type {number} */ faulty) =>
    `The program should cope with ${plural(
      f,
      'faulty peer',
    )} (f). In this run ${plural(faulty, 'peer is', 'peers are')} faulty.`,
  uncalled: (/** @type {string} */ name) =>
    `Nobody calls ${name}(). Peers call only ` +
    'start, receive, end_round, wake, recover, request and show.',
  line: (/** @type {number} */ line) => `Line ${number(line)}`,
  strike: 'Strike out',
  putBack: 'Put back',
  struck:
    'This line and its block do not run. What is the line for? Find a run that breaks the ' +
    'program now.',
  neverRan: 'It did not run.',
  ran: (/** @type {number} */ times) => `It ran at ${plural(times, 'moment')}.`,
  moment: (/** @type {number} */ place, /** @type {number} */ all, /** @type {string} */ who) =>
    `Moment ${number(place)} of ${number(all)}: ${who}`,
  momentBefore: 'Previous moment',
  momentAfter: 'Next moment',
  variables: (/** @type {string} */ who) => `Variables: ${who}`,
  changed: 'changed',
  printed: 'Printed',
  failing: 'With settings that break it',
  afterGossip: 'Let it decide about a double spend',
  withoutGossip: 'Run it without gossip',
  payments:
    'After gossip, each peer runs the program once for each payment without agreement. ' +
    'me.input is the version that the peer holds, or None. Each peer must call me.decide.',
  prints: (/** @type {string} */ who, /** @type {string} */ text) => `${who} prints “${text}”.`,
  noVerdict: 'No verdict: the program fails',
  failedAt: (/** @type {string} */ who, /** @type {number} */ t) =>
    `${who} stopped with an error at tick ${number(t)}.`,
  search: {
    begin: 'Find a run that breaks it',
    stop: 'Stop',
    open: 'Show this run',
    progress: (/** @type {number} */ tried) => `${plural(tried, 'run')} tried.`,
    none: (/** @type {number} */ tried) =>
      `None found in ${plural(tried, 'run')}. This does not prove that there is none. ` +
      'Try other faulty peers, too.',
    found: (/** @type {number} */ tried, /** @type {number} */ lies) =>
      `Found after ${plural(tried, 'run')}, with ${plural(lies, 'lie')}.`,
    shown: 'This is the run that was found.',
  },
  logs: { entry: 'Entry', committed: 'committed', empty: 'No peer has an entry in its log yet.' },
  ring: {
    title: 'The ring of six',
    begin: 'Show why three peers cannot cope with one that lies',
    explain:
      'These six peers are two copies of your three, in a ring. Peers 0 and 3 both run as ' +
      'peer 0, peers 1 and 4 as peer 1, and peers 2 and 5 as peer 2. Two neighbours see the same ' +
      'as among three peers of which the third one lies. So your program would have to keep its ' +
      'promise to every two neighbours. Without signatures no program can (Fischer, Lynch, ' +
      'Merritt, 1986).',
    kept: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} and ${other}: promise kept`,
    agreement: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} and ${other}: promise broken. They decide different values.`,
    validity: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} and ${other}: promise broken. They decide a value that is not valid.`,
    termination: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} and ${other}: promise broken. They do not both decide.`,
  },
};

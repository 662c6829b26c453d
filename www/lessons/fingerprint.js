// Identifies the lesson in a homework package. The course platform stores this fingerprint with each
// student's progress, and homework/launch.js discards that progress if the teacher replaces the package by one
// with another fingerprint. So a lesson's fingerprint must be the same in every version of Bivouac.

import { toString } from 'mdast-util-to-string';
import { fnv1a } from '../store/share-link.js';

/**
 * The fingerprints that the built-in lessons had in Bivouac 5.4. A newer lesson uses its name.
 * @type {Record<string, string>}
 */
const BUILT_IN = {
  attacks: '18qujtl',
  'ben-or': '142iwz9',
  gossip: '1muitpy',
  lottery: '1b4i41b',
  neighbours: '1hl6rm4',
  'oral-messages': '4m9q8w',
  'own-rule': 'f1t2bn',
  paxos: 'bxqo7k',
  pbft: 'wg29jq',
  practice: '1ev7hoi',
  'raft-election': '1tx9sc',
  'raft-log': 'smb89f',
  'selfish-mining': '1nrnxcm',
  'signed-messages': '67m62s',
  'three-generals': '1fkbyae',
  'two-generals': 'u1ix36',
  'which-payment': 'fme8os',
};

/** The fields of a task and of its choices that say what it asks, in the order in which they are hashed. */
const HASHED_FIELDS =
  `kind value text ask authorAnswer tolerance answers want solution settings until
  tries key moves range label choices blanks node scenario`.split(/\s+/);

/**
 * Returns the hashed fields of a part of a task, with its Markdown as plain text.
 * @param {any} part
 * @returns {unknown}
 */
function hashedPart(part) {
  if (Array.isArray(part)) return part.map(hashedPart);
  if (!part || typeof part !== 'object') return part;
  const entries = HASHED_FIELDS.filter((key) => key in part).map((key) => [
    key,
    key === 'text' || key === 'label' ? toString(part[key]) : hashedPart(part[key]),
  ]);
  return Object.fromEntries(entries);
}

/**
 * Returns the fingerprint of a lesson. A built-in lesson always has the same one, because its steps
 * keep their numbers. For a custom lesson, it is a hash of the tasks, their runs and their positions.
 * @param {Pick<import('../store/lesson-state.js').LessonState, 'name' | 'packed'>} source
 * @param {import('./parse.js').Lesson} lesson
 */
export function homeworkFingerprint({ name, packed }, { steps }) {
  if (!packed) return BUILT_IN[name] ?? name;
  const tasks = steps.map(
    ({ task, scenario, draw }) =>
      task && { ...task, kind: task.kind.directive, scenario: scenario + draw },
  );
  return fnv1a(JSON.stringify(hashedPart(tasks))).toString(36);
}

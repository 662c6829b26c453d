// Limits the size and the number of messages to the frame. Messages above a limit are not read.

import { LINK_MAX } from '../store/link.js';

/** Enough for a command with the longest scenario. */
export const BYTES_MAX = LINK_MAX + 1024;
export const PER_SECOND = 50;
const DEPTH_MAX = 8;

/**
 * Estimates the size of a message as text, in bytes. It stops counting when the size is above
 * `room`. Anything but plain data counts as infinite.
 * @param {unknown} value @param {number} room @param {number} [depth]
 * @returns {number}
 */
export function weigh(value, room, depth = 0) {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint' ? Infinity : 8;
  const plain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  if (!plain || depth >= DEPTH_MAX) return Infinity;
  let sum = 2;
  for (const key in value) {
    if (sum > room) return sum;
    sum += key.length + 4 + weigh(Reflect.get(value, key), room - sum, depth + 1);
  }
  return sum;
}

/**
 * @param {() => number} now in milliseconds
 * @returns {() => number} adds one, and returns the count of the present second
 */
export function counter(now) {
  let begins = -Infinity;
  let count = 0;
  return () => {
    if (now() - begins >= 1000) {
      begins = now();
      count = 0;
    }
    return ++count;
  };
}

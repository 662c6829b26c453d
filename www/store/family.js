// What a family of algorithms gives to the page. The core names the family of a scenario,
// app/families.js loads it, and the state holds it. Nothing else knows which one it is.

/**
 * @typedef {object} Family
 * @property {import('../pkg/types.js').Family} name
 */

export {};

// Writes the games “Find the traitor” and “Be the traitor” as texts of lessons. The same number
// always gives the same game. So the date gives everybody the same puzzle of the day.

import { strings } from '../i18n/strings.js';

const { accuse, lies } = strings.teaching;

/** Find the traitor. @param {number} number @returns {string} */
export function accuseText(number) {
  const n = 4 + (number % 3);
  const traitor = Math.floor(number / 3) % n;
  const order = number % 2 === 0 ? 'a' : 'r';
  const run =
    `v=1&alg=om&n=${n}&m=1&bad=${traitor}&adv=random&order=${order}&seed=${number}` +
    '&messengers=each';
  return accuse.game(run);
}

/** Be the traitor. If nobody passes the order on, a lying commander alone can make the others
 * disagree. Otherwise it needs a second traitor. @param {number} number @returns {string} */
export function liesText(number) {
  const n = 4 + (number % 4);
  const helper = Math.floor(number / 4) % n;
  const traitors = helper === 0 ? 'm=0&bad=0' : `m=1&bad=0.${helper}`;
  return lies.game(`v=1&alg=om&n=${n}&${traitors}&adv=honest&messengers=each`);
}

/** The puzzle of the day. @param {Date} date @returns {string} */
export function textOfDay(date) {
  const number = (date.getFullYear() * 100 + date.getMonth() + 1) * 100 + date.getDate();
  return (number % 2 === 0 ? accuseText : liesText)(number);
}

/** @param {Crypto} crypto @returns {number} */
export const anyNumber = (crypto) => crypto.getRandomValues(new Uint32Array(1))[0];

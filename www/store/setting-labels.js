// Looks up the translated labels of settings and of their values.

import { hasTranslation, t } from '../i18n/index.js';
import { baseAlgorithm } from '../scenario/text.js';

/**
 * Selects the wording: a parsed scenario, whose settings are its `values`, or the header of a run.
 * @typedef {{ algorithm?: string, family?: string, values?: object, settings?: object }} Subject
 */

/**
 * Returns the label of a setting or of one of its values. It takes the first translation that
 * exists: the one for named values, the algorithm's, its family's, the general one, or that of the checker's settings.
 * @param {Subject} subject
 * @param {string} name `key` or `key.option`
 */
function findLabel({ algorithm, family, values = {}, settings = values }, name) {
  const base = baseAlgorithm(algorithm);
  const prefixes = [
    ...(Object.hasOwn(settings, 'values') ? [`${base}-named`] : []),
    algorithm,
    base,
    family,
  ];
  const specificIds = prefixes.map((prefix) => `param-${prefix}-${name}`);
  const id = [...specificIds, `param-${name}`, `check-model-${name}`].find(hasTranslation);
  return id && t(id);
}

/**
 * Returns a setting's label in the user's language, or the setting's key if there is no UI text for
 * it.
 * @param {Subject} subject
 * @param {string} key
 */
export const settingLabel = (subject, key) => findLabel(subject, key) ?? key;

/**
 * Returns the label of a setting's value in the user's language, or the value itself if there is no
 * UI text for it.
 * @param {Subject} subject
 * @param {string} key
 * @param {string} option
 */
export const optionLabel = (subject, key, option) =>
  findLabel(subject, `${key}.${option}`) ?? option;

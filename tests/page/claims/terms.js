// Rewrites what the page shows in the terms of the record, so that the oracles need not know the
// colour of a named value or the name of a general.

/** @import { Mark, Moment, Passage } from './observe.js' */
/** @import { RunRecord } from './record.js' */

/**
 * Renames a style after its value as the CLI prints it: `plate.c:y` becomes `plate.y`, and
 * `order-named.n` becomes `order-unknown`. The letter of the colour moves to `hue`.
 * @param {Mark} mark
 * @param {string[]} names of the values
 * @returns {Mark}
 */
function withValueInStyle(mark, names) {
  const [, base, hue, name] = /^(.*)\.(?:([a-h]):)?([^.]+)$/.exec(mark.style) ?? [];
  const value = hue ? name : name === 'n' ? 'unknown' : undefined;
  if (value) return { ...mark, hue, style: `${base}.${value}`.replace('-named.', '-') };
  // A bare name is not a colour, so it must not pass as that of its value.
  return names.includes(name) && name !== 'u' ? { ...mark, style: `${base}.no-colour` } : mark;
}

/**
 * Replaces the generals' names by their ids: "Ann and Bob" becomes "Generals 0 and 1". A name in a
 * path, or one that is shortened to two letters, becomes the bare id.
 * @param {string} text
 * @param {string[]} names
 * @param {boolean} [isBare] true if a single name stands for the bare id too
 */
function withIds(text, names, isBare = false) {
  const name = String.raw`\b(?:${names.join('|')})\b`;
  const short = names.map((one) => one.slice(0, 2));
  const ids = (/** @type {string} */ part) =>
    part.replace(new RegExp(name, 'g'), (one) => String(names.indexOf(one)));
  return text
    .replace(new RegExp(`${name}(?: › ${name})+`, 'g'), ids)
    .replace(new RegExp(`${name}(?:, ${name})* and ${name}`, 'g'), (list, at) =>
      // This is the only sentence in which "and" joins two generals without making a list of them.
      text.startsWith(' lost their', at + list.length) ? list : `Generals ${ids(list)}`,
    )
    .replace(new RegExp(name, 'g'), (one) => (isBare ? ids(one) : `General ${ids(one)}`))
    .replace(new RegExp(`^(${short.join('|')})(?:…|(?=:|$))`), (_, one) => `${short.indexOf(one)}`);
}

/**
 * Returns a moment in the terms of the record. Custom names are replaced only in `om-all`, and only
 * if every general has one whose first two letters are unique.
 * @param {Moment} moment
 * @param {RunRecord} run
 * @returns {Moment}
 */
export function inTermsOf(moment, { algorithm, settings, valueNames }) {
  const names = algorithm === 'om-all' ? settings.names?.split(',') : undefined;
  if (!names && valueNames.length === 0) return moment;
  /** @type {(text: string, isBare?: boolean) => string} */
  const rewrite = (text, isBare) => (names ? withIds(text, names, isBare) : text);
  /** @param {Mark} mark */
  const ofMark = (mark) => ({
    ...withValueInStyle(mark, valueNames),
    text:
      mark.text && rewrite(mark.text, /^(node-text|count|label-strong|graph-)/.test(mark.style)),
  });
  /** @param {Passage} passage */
  const ofPassage = (passage) => ({
    ...passage,
    text: rewrite(passage.text),
    shownText: passage.text,
    mark: passage.mark && ofMark(passage.mark),
  });
  const { story, passages, pictures, figure, toggles, spokenTable } = moment;
  return {
    ...moment,
    story: story.map(ofPassage),
    passages: passages.map(ofPassage),
    pictures: Object.fromEntries(
      Object.entries(pictures).map(([view, marks]) => [view, marks.map(ofMark)]),
    ),
    figure: figure.map(ofMark),
    toggles: toggles.map((one) => ({
      ...one,
      subject: rewrite(one.subject),
      text: rewrite(one.text),
    })),
    spokenTable: spokenTable && {
      caption: rewrite(spokenTable.caption),
      summary: spokenTable.summary,
      rows: spokenTable.rows.map((row) => row.map((one) => ({ ...one, text: rewrite(one.text) }))),
    },
  };
}

// Stored pictures name their colours, and have a light and a dark value for each.

import { readFileSync } from 'node:fs';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';

const TOKENS = new URL('../../../www/style/tokens.css', import.meta.url);

/**
 * @param {RegExp} rule
 * @returns {Map<string, string>} the tokens of one rule of the page
 */
function tokensOf(rule) {
  const [, body = ''] = rule.exec(readFileSync(TOKENS, 'utf8')) ?? [];
  return new Map(
    Array.from(body.matchAll(/--([\w-]+):\s*([^;]+);/g), ([, name, value]) => [name, value]),
  );
}

/** Every colour by name. */
export const NAMED = Object.fromEntries(
  Object.keys(LIGHT_PALETTE).map((name) => [
    name,
    ['sans', 'serif'].includes(name) ? LIGHT_PALETTE[name] : `var(--${name})`,
  ]),
);

/**
 * The colours that a picture uses, light and dark, as its own style sheet.
 * @param {string} svg
 */
export function themed(svg) {
  const dark = tokensOf(/prefers-color-scheme: dark\) \{([^}]*)\}/);
  const used = [
    ...new Set(Array.from(svg.matchAll(/var\(--([\w-]+)\)/g), ([, name]) => name)),
  ].sort();
  const rule = (/** @type {(name: string) => string | undefined} */ colour) =>
    `:root{${used.map((name) => `--${name}:${colour(name)}`).join(';')}}`;
  const style = `<style>${rule((name) => LIGHT_PALETTE[name])}@media (prefers-color-scheme:dark){${rule(
    (name) => dark.get(name) ?? LIGHT_PALETTE[name],
  )}}</style>`;
  return svg.replace(/^<svg[^>]*>/, (opening) => opening + style);
}

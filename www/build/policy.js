// Defines the Content-Security-Policy of the site and of embed.html. The policy lists the scripts
// that may run, and forbids any traffic to or from other hosts.

import { createHash } from 'node:crypto';

/** The names of the Trusted Types policies: the first is Lit's, for its templates, the second is
 * the page's, for the address of its worker. */
const TRUSTED_TYPES = "require-trusted-types-for 'script'; trusted-types lit-html bivouac";

/** The policy for the normal site, which loads its files from its own host. */
const SITE_POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  'worker-src blob:',
  "connect-src 'self'",
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self' data: blob:",
  "base-uri 'none'",
  "form-action 'none'",
  TRUSTED_TYPES,
].join('; ');

/**
 * @param {string} text
 * @returns {string} the source expression that allows exactly this text
 */
const hashSource = (text) =>
  `'sha256-${createHash('sha256').update(text, 'utf8').digest('base64')}'`;

/**
 * The policy for embed.html. It uses hashes rather than 'self', because in a sandboxed frame WebKit
 * would block the page's own script.
 * @param {string} script the only script that may run
 * @param {string} style the only style sheet
 */
export const embedPolicy = (script, style) =>
  [
    "default-src 'none'",
    `script-src ${hashSource(script)} 'wasm-unsafe-eval'`,
    'worker-src blob:',
    `style-src ${hashSource(style)}`,
    'font-src data:',
    'img-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
    TRUSTED_TYPES,
  ].join('; ');

const CHARSET = '<meta charset="utf-8">';

/**
 * Inserts a policy as a `<meta>` tag. The tag goes right after the charset, because a policy
 * applies only to what follows it.
 * @param {string} html
 * @param {string} policy
 * @returns {string}
 */
export function withPolicy(html, policy) {
  if (!html.includes(CHARSET)) throw new Error('the page does not begin with its charset');
  const tag = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  return html.replace(CHARSET, `${CHARSET}\n  ${tag}`);
}

/**
 * The Vite plugin that writes the policy into the built page. The development server has no policy,
 * because it injects scripts that the policy would block.
 * @type {import('vite').Plugin}
 */
export const pagePolicy = {
  name: 'bivouac-page-policy',
  apply: 'build',
  transformIndexHtml: { order: 'post', handler: (html) => withPolicy(html, SITE_POLICY) },
};

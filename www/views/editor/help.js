// What a program can use, as a list below the editor.

import { html } from 'lit';
import { strings } from '../../i18n/strings.js';

const words = strings.program.help;

export const help = () => html`<details class="program-help"><summary>${words.title}</summary>
  ${words.parts.map(
    ({ title, entries }) => html`<h3>${title}</h3>
    <dl>${Object.entries(entries).map(
      ([code, text]) => html`<div><dt><code>${code}</code></dt><dd>${text}</dd></div>`,
    )}</dl>`,
  )}
  <p><a href="#lesson=own-rule">${words.lesson}</a></p>
  <p><a href="./docs/programs.html" target="_blank" rel="noopener">${words.guide}</a></p>
  </details>`;

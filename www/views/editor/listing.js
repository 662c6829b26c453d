// The program as text that cannot be changed, in place of the editor where the page is one file.

import { html, nothing, render } from 'lit';

/** @import { Marks, createEditor as create } from './editor.js' */

/** What an editor offers around the text. */
export const tools = () => ({ above: nothing, below: nothing });

/** @type {(...options: Parameters<typeof create>) => Pick<ReturnType<typeof create>,
 *   'replace' | 'mark' | 'reveal' | 'goTo' | 'destroy'>} */
export function createEditor(el, { label }) {
  let text = '';
  /** @type {Marks} */
  let marks = { ran: [], fault: null };
  function draw() {
    render(
      html`<ol class="program-listing" tabindex="0" aria-label=${label}>${text
        .split('\n')
        .map(
          (line, position) =>
            html`<li class=${
              marks.fault === position + 1
                ? 'line-fault'
                : marks.ran.includes(position + 1)
                  ? 'line-ran'
                  : ''
            }><code>${line}</code></li>`,
        )}</ol>`,
      el,
    );
  }
  const reveal = (/** @type {number} */ line) =>
    el.querySelectorAll('li')[line - 1]?.scrollIntoView({ block: 'nearest' });
  draw();
  return {
    reveal,
    goTo: reveal,
    replace: (next) => {
      text = next;
      draw();
    },
    mark: (next) => {
      marks = next;
      draw();
    },
    destroy: () => render(null, el),
  };
}

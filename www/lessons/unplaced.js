// The remarks whose bubbles have no room on the stage. They stand above the text of the lesson.

import { html, nothing } from 'lit';
import { fullName } from '../ui/names.js';
import { defineView, paint } from '../ui/view.js';

export const mount = defineView(({ el }) => ({
  responsive: true,
  reads: ['unplaced'],
  render: (state) =>
    state.unplaced.map(
      ({ node, text, figure }) => html`<li><b>${fullName(state, node)}:</b> ${text}
        ${figure ? html`<svg aria-hidden="true"></svg>` : nothing}</li>`,
    ),
  updated({ unplaced, lesson }, before) {
    el.hidden = unplaced.length === 0;
    const figures = el.querySelectorAll('svg');
    unplaced
      .flatMap(({ figure }) => figure ?? [])
      .forEach((figure, i) => paint(figures[i], figure));
    // The reader has scrolled to the question, and now watches the run that answers it.
    if (lesson?.phase !== 'playing' || el.hidden || unplaced === before?.unplaced) return;
    el.closest('.lesson')?.scrollTo(0, 0);
    el.ownerDocument.defaultView?.scrollTo(0, 0);
  },
}));

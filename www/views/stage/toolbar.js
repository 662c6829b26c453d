// The toolbar over the stage, which is the family's.

import { stepShows } from '../../store/lesson-state.js';
import { switchView } from '../../ui/view.js';

/** @type {import('../../store/family.js').FamilyView} */
export const mount = switchView((state, store) =>
  stepShows(state, 'tools') ? store.run()?.family.toolbar : null,
);

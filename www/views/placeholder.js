// A small picture of the camps or peers while there is no run: it is computed, stopped or refused.

import { nothing } from 'lit';
import { peersPicture, generalsPicture } from '../ui/participants.js';
import { defineView } from '../ui/view.js';

export const mount = defineView(() => ({
  reads: ['phase', 'preview'],
  render: ({ phase, preview }) => {
    const valid = preview?.valid;
    const bare = phase !== 'ready' && phase !== 'starting' && phase !== 'running';
    if (!valid || !bare) return nothing;
    return (valid.family === 'generals' ? generalsPicture : peersPicture)(valid.n, valid.faulty);
  },
}));

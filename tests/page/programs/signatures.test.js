// Who signed a message of a program: in the trace, in the log, beside the message in the animation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { programIn } from '../../../www/programs/library.js';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { eventText } from '../../../www/ui/events.js';
import { scenarios } from '../support/scenarios.js';
import { storeAt, stagePicture } from '../support/store.js';

/** @import { Store } from '../../../www/store/store.js' */

const PROGRAM = programIn('alg=signed-messages');
const SIGNED = `v=2&alg=program&n=4&t=0&f=1&problem=broadcast&py=${encodeURIComponent(PROGRAM)}`;

/**
 * @param {Store} store
 * @returns {string} the animation
 */
function drawn(store) {
  const shown = stagePicture(store, { width: 900, height: 600 });
  assert.ok(shown);
  const { pen, tree } = svgPen(shown.size, LIGHT_PALETTE);
  shown.draw(pen);
  return serializeSvg(tree);
}

test('every message names those who signed it, in the order of signing', () => {
  const run = storeAt(SIGNED).run();
  assert.ok(run);
  const { messages } = run.trace;
  for (let id = 0; id < messages.length; id++) {
    const from = messages.from[id];
    assert.deepEqual(run.index.signers(id), from === 0 ? [0] : [0, from]);
  }
  const event = run.trace.events.message.findIndex((id) => messages.from[id] === 2);

  assert.match(eventText(run, event), /The message is signed by node 0, then by node 2\.$/);
});

test('the signatures stand in the label, and in words where a message is selected', () => {
  // Where two messages cross, only one has space for its label.
  const text = [0.6, 0.75, 0.9].map((share) => drawn(storeAt(SIGNED, share))).join();
  assert.deepEqual(
    [1, 2, 3].map((id) => text.includes(` 0·${id}<`)),
    [true, true, true],
  );
  assert.ok(text.includes('>signatures<'));
  const selected = storeAt(SIGNED, 0.75, ({ trace: { header }, index }) => ({
    selection: { kind: 'message', id: index.inFlight(Math.round(header.ticks * 0.75))[0] },
  }));
  assert.match(drawn(selected), /, signed by 0, then by \d</);
});

test('a run without signatures does not speak of them', () => {
  const store = storeAt(scenarios().get('phase-king-holds') ?? '', 0.5);
  assert.equal(store.run()?.trace.signatures.length, 0);
  assert.ok(!drawn(store).includes('signatures'));
});

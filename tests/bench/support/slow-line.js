// A host behind a phone's slow line. It compresses with gzip, and lets browsers cache its files.

import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

/** 1.6 Mbit/s for all requests together, and the delay of each request. */
const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
/** Responses take turns in parts of this size. */
const PART_BYTES = 4000;
const IDLE_MS = 2000;

/** @param {Map<string, Buffer>} files by their path */
export function slowLine(files) {
  const packed = new Map([...files].map(([path, bytes]) => [path, gzipSync(bytes)]));
  /** When the line has sent all that it was given. */
  let freeAt = 0;
  return {
    /** How many bytes it has sent. */
    bytes: 0,
    /** Resolves when it has sent nothing for `IDLE_MS`. */
    async idle() {
      do await sleep(IDLE_MS);
      while (performance.now() < freeAt + IDLE_MS);
    },
    /**
     * @param {string} path
     * @param {import('node:http').ServerResponse} response
     */
    async send(path, response) {
      const body = /** @type {Buffer} */ (packed.get(path));
      await sleep(LATENCY_MS);
      response.writeHead(200, { 'Content-Encoding': 'gzip', 'Cache-Control': 'max-age=600' });
      freeAt = Math.max(freeAt, performance.now());
      for (let at = 0; at < body.length && !response.destroyed; at += PART_BYTES) {
        const part = body.subarray(at, at + PART_BYTES);
        freeAt += part.length / BYTES_PER_MS;
        await sleep(Math.max(0, freeAt - performance.now()));
        response.write(part);
        this.bytes += part.length;
      }
      response.end();
    },
  };
}

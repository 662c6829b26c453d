// Small pictures of the scenarios in the gallery. The build draws them from the runs.
// The site has them as files, so embed.html has none.

/** @type {Record<string, string>} */
const FILES = import.meta.glob('../pkg/thumbnails/*.svg', {
  query: '?url',
  import: 'default',
  eager: true,
});

/** Their addresses by the scenario's file. @type {Record<string, string>} */
export const THUMBNAILS = Object.fromEntries(
  Object.entries(FILES).map(([file, address]) => [file.replace(/^.*\/|\.svg$/g, ''), address]),
);

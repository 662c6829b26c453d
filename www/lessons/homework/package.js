// Packages a lesson as homework. The result is a SCORM 1.2 zip file that contains a manifest, a
// launch page, and all of Bivouac as embed.html.

import { strToU8, zipSync } from 'fflate/browser';
import { escapeXml } from '../../draw/svg.js';
import { language, t } from '../../i18n/index.js';
import launchScript from './launch.js?raw';

/** @typedef {Pick<import('../../store/lesson-state.js').LessonState, 'name' | 'title' | 'packed' | 'fingerprint' | 'seeds'>} Lesson */

/** SCORM 1.2 allows no longer title, in characters. */
const TITLE_LENGTH_MAX = 200;
/** The texts of the launch page's line. */
const STATUS_TEXTS =
  'absent review sending sent changed unsent copy expired doubtful missing complete recorded'.split(
    ' ',
  );

/**
 * An LMS keeps the students' results when a package is replaced by one with the same identifiers.
 * @param {string} name
 * @param {string} title already escaped
 */
const manifest = (name, title) => `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="bivouac-${name}" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${title}</title>
      <item identifier="lesson" identifierref="page"><title>${title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/><file href="launch.js"/><file href="embed.html"/>
    </resource>
  </resources>
</manifest>
`;

/**
 * Returns the HTML of the launch page. On a phone, its margin keeps the lesson's text clear of the
 * button that Moodle floats over the left edge. The frame may open tabs, because a lesson can
 * contain links.
 * @param {Lesson} lesson
 * @param {string} title already escaped
 */
function launchPage({ name, packed, fingerprint, seeds }, title) {
  const lesson = packed ? `lesson-text=${packed}` : `lesson=${name}`;
  const address = `embed.html#controls=basic&exits=off&lang=${language}&${lesson}`;
  const texts = STATUS_TEXTS.map(
    (key) => `data-${key}="${escapeXml(t(`homework-status.${key}`))}"`,
  );
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<link rel="icon" href="data:,">
<style>
  body { display: flex; flex-direction: column; height: 100dvh; margin: 0; color-scheme: light dark;
    background: Canvas; color: CanvasText; font: 13px/16px system-ui, sans-serif; }
  p { flex: none; min-height: 16px; margin: 0; padding: 3px 12px; }
  p.warning { background: #ffd54a; color: #000; font-weight: bold; }
  iframe { flex: 1; min-height: 0; width: 100%; border: 0; }
  @media (width < 640px) { body { margin-left: 22px; } }
</style>
<p role="status" ${texts.join(' ')}></p>
<iframe title="${title}" data-lesson="${name}" data-fingerprint="${fingerprint}"
  data-address="${escapeXml(address)}" data-work="${escapeXml(JSON.stringify({ seeds }))}"
  sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>
<script src="launch.js"></script>
</html>
`;
}

/**
 * @param {Lesson} lesson
 * @param {string} page the text of embed.html
 * @returns {Blob} the zip
 */
export function buildPackage(lesson, page) {
  const title = escapeXml([...lesson.title].slice(0, TITLE_LENGTH_MAX).join(''));
  const zip = zipSync({
    'imsmanifest.xml': strToU8(manifest(lesson.name, title)),
    'index.html': strToU8(launchPage(lesson, title)),
    'launch.js': strToU8(launchScript),
    'embed.html': strToU8(page),
  });
  return new Blob([zip], { type: 'application/zip' });
}

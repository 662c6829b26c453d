// The section of the "Share" dialog that saves the open lesson as homework.

import { html } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { download, isSingleFileBuild, toFileName } from '../../platform/browser.js';
import { overNetwork, withRetry } from '../../platform/loading.js';
import { button } from '../../ui/buttons.js';
import { guideLink } from '../../ui/guide-link.js';
import { buildPackage } from './package.js';

/** @returns {Promise<string | null>} the text of embed.html; null if this host does not have it */
async function fetchSingleFile() {
  if (isSingleFileBuild()) return null;
  const text = await withRetry(() =>
    overNetwork(fetch('embed.html', { cache: 'no-cache' }).then((response) => response.text())),
  );
  // Some hosts answer with another page instead of an error.
  return text.includes('class="core"') ? text : null;
}

/**
 * Builds a lesson's package and downloads it.
 * @param {import('./package.js').Lesson} lesson
 * @returns {Promise<string>} the message for the user
 */
async function save(lesson) {
  const page = await fetchSingleFile();
  if (!page) return t('homework-needs-site');
  const file = `${toFileName(lesson.title)}-scorm.zip`;
  const zip = buildPackage(lesson, page);
  download(file, zip);
  const size = formatNumber(zip.size / 2 ** 20, { maximumFractionDigits: 1 });
  return t('homework-saved', { file, size });
}

/**
 * Renders the homework section, with its save button and a link to the teaching guide.
 * @param {import('./package.js').Lesson} lesson
 * @param {import('../../ui/save-status.js').SaveStatus} status
 */
export const homeworkSection = (lesson, status) => html`<p>${t('homework-about')}</p>
    <p class="buttons homework-buttons">
      ${button('save-homework', t('homework-save'), () => status.track(() => save(lesson)))}
      ${guideLink('homework', t('homework-guide'))}</p>
    ${status.render()}`;

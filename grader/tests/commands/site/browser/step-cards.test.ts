import path from 'node:path';
import { expect, test } from 'vitest';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { TESTED_LABS } from '../../../support/tested-labs.ts';
import { openProfile, waitForText, writeEditorSite } from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const browser = await useBrowser();

const folder = createSharedFolder('step-cards-');
if (typeof browser !== 'string') await writeEditorSite(folder, []);

test.each(TESTED_LABS)(
  'every step card of $id has full sentences and a note',
  async ({ id, parts }) => {
    const tab = await (await openProfile(browser)).openTab(path.join(folder, `${id}-editor.html`));
    await waitForText(tab, '#task', 'Step A1');
    for (const { id: step, title } of parts.flatMap(({ steps }) => steps)) {
      await tab.dispatchEvent(`#step-${step}`, 'click');
      const [heading, task, ...rest] = await tab.locator('#task > :is(h2, p)').allTextContents();
      expect(heading).toBe(`Step ${step}: ${title}`);
      expect(task, step).toMatch(/^[A-Z].+\.$/);
      const run = `the grading run for (step ${step}|part ${step.charAt(0)})`;
      expect(rest.at(-1)).toMatch(new RegExp(`^You are done when ${run} passes: .+\\.$`));
      expect(await tab.locator('#task > p button').count(), `dead buttons in ${step}`).toBe(0);
      const requirements = (await tab.textContent('#requirements')) ?? '';
      expect(requirements.length, `the requirements of ${step}`).toBeGreaterThan(100);
      if (`${id} ${step}` === 'lab1 A2')
        expect(requirements).toMatch(/^\s*A2\. (?![^]*A3\. )[^]*DEADLINE[^]*For all of part A/);
      // The excerpt has a title, and some text between its two links to the note.
      const excerpt = await tab.locator('.note:not([hidden]) > *').allTextContents();
      expect(excerpt[0], step).toMatch(/^From note \d\d: \S/);
      expect(excerpt.slice(2, -1).join(''), step).toMatch(/\w/);
    }
    expect(await tab.textContent('#guide')).not.toMatch(/\brun(ning)?\s+the grading run/i);
  },
);

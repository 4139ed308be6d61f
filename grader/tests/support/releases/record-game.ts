import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { launchChromium } from '../../../tools/browser/chromium.ts';
import type { RecordedGame } from './recording.ts';

/**
 * Plays and wins the game's first level on the site built in `root/site`. Also creates a link to
 * each level's solution.
 */
export async function recordGame(root: string): Promise<RecordedGame> {
  const toUrl = (file: string): string => pathToFileURL(path.join(root, file)).href;
  const browser = await launchChromium();
  if (typeof browser === 'string') throw new Error(browser);
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  await page.goto(toUrl('site/break-it.html'));
  for (const [i, text] of ['Deposit 10', 'Next', 'Lose', 'Retry', 'Next'].entries()) {
    await page.waitForSelector(`.game[data-now="${[0, 1, 1001, 1002, 1003][i]}"]`);
    await page.click(`.game button:text-is("${text}")`);
  }
  await page.waitForSelector('.levels .won');
  const played = await page.evaluate<string>('location.hash');
  const storage = await page.evaluate<RecordedGame['storage']>('({ ...localStorage })');
  await browser.close();

  const { LEVELS } = await import(toUrl('grader/site/game/levels.ts'));
  const { formatGameLink, readSolution } = await import(toUrl('grader/site/game/run/game-link.ts'));
  const version = new URLSearchParams(played).get('v');
  const links = [played];
  for (const level of LEVELS)
    if (level.solution) links.push(formatGameLink(level.id, version, readSolution(level)));
  return { links, storage };
}

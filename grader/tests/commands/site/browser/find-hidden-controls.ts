import type { Page } from '../../../../tools/browser/chromium.ts';

/** A 1280 × 640 window at 200% and at 400% zoom. */
export const ZOOMED = [
  { width: 640, height: 320 },
  { width: 320, height: 160 },
] as const;

/** Evaluates to the focused element's HTML, if it is off screen or covered. */
const CHECK_FOCUS = `(() => {
  const focused = document.activeElement;
  const middle = (from, to, size) => (Math.max(from, 0) + Math.min(to, size)) / 2;
  const isSeen = [...focused.getClientRects()].some(({ left, right, top, bottom }) =>
    focused.contains(document.elementFromPoint(
      middle(left, right, innerWidth), middle(top, bottom, innerHeight))));
  return isSeen ? [] : [focused.outerHTML.slice(0, 120)];
})()`;

/** Tabs forward and then back, and lists the controls that weren't visible while focused. */
export async function findHiddenControls(page: Page, tabs: number): Promise<string[]> {
  const hidden: string[] = [];
  for (let i = 0; i < 2 * tabs; i++) {
    await page.keyboard.press(i < tabs ? 'Tab' : 'Shift+Tab');
    hidden.push(...(await page.evaluate<string[]>(CHECK_FOCUS)));
  }
  return hidden;
}

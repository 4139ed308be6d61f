import type { ViewSettings } from '../work/view-settings.ts';
import { find } from './elements.ts';

const [MIN_SHARE, MAX_SHARE, KEY_STEP] = [15, 80, 5];
const KEY_SIGNS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

/** Sets the size of the pane before a splitter, as a percentage. */
function moveSplitter(line: HTMLElement, wanted: number): void {
  const share = Math.round(Math.max(MIN_SHARE, Math.min(MAX_SHARE, wanted)));
  line.ariaValueNow = String(share);
  line.parentElement?.style.setProperty(`--${line.id}`, `${share}%`);
}

/** The range of the code pane's height, in percent. The pane shrinks as the report gets longer. */
const [MIN_CODE, MAX_CODE] = [54, 72];
/** The code pane shrinks this far if a failure's rule and question need the room. */
const MIN_CODE_FOR_LEAD = 35;

/** Resizes the report's pane to fit its content, unless the user has moved the splitter. */
export function fitReport(): void {
  const line = find('above');
  const pane = find('report');
  if (line.dataset['placed']) return;
  moveSplitter(line, MAX_CODE);
  const findShare = (height: number): number => {
    const missing = height - pane.clientHeight;
    return Math.floor(MAX_CODE - (100 * missing) / (line.parentElement?.clientHeight ?? 1));
  };
  const top = pane.getBoundingClientRect().top - pane.scrollTop;
  const lead = [...pane.querySelectorAll('.lead')].at(-1)?.getBoundingClientRect().bottom ?? top;
  const least = Math.max(MIN_CODE_FOR_LEAD, Math.min(MIN_CODE, findShare(lead - top)));
  moveSplitter(line, Math.max(least, findShare(pane.scrollHeight)));
}

/** The side pane's width in percent. A run and the board need more room than text. */
const SIDE_SHARES = { text: 33, run: 48, board: 54 } as const;

/** Resizes the side pane for its open tab, unless the user has moved the splitter. */
export function fitSidePane(): void {
  const line = find('side');
  const content = (['run', 'board'] as const).find((id) => !find(id).hidden) ?? 'text';
  if (!line.dataset['placed']) moveSplitter(line, SIDE_SHARES[content]);
}

/**
 * Lets the user move a splitter by dragging it or with the arrow keys, and remembers where it is.
 * After a double click or Enter, the editor sizes the pane again.
 */
export function listenToSplitter(line: HTMLElement, layout: ViewSettings): void {
  const place = (share: number): void => {
    line.dataset['placed'] = 'true';
    moveSplitter(line, share);
    layout.remember(line.id, line.ariaValueNow ?? undefined);
  };
  const release = (): void => {
    delete line.dataset['placed'];
    layout.remember(line.id, undefined);
    fitSidePane();
    fitReport();
  };
  const saved = Number(layout.recall(line.id));
  if (saved >= MIN_SHARE && saved <= MAX_SHARE) place(saved);
  line.addEventListener('dblclick', release);
  line.addEventListener('pointerdown', (event) => {
    event.preventDefault();
    line.setPointerCapture(event.pointerId);
  });
  line.addEventListener('pointermove', ({ pointerId, x, y }) => {
    const room = line.parentElement?.getBoundingClientRect();
    if (!room || !line.hasPointerCapture(pointerId)) return;
    const isUpright = line.ariaOrientation === 'vertical';
    place(100 * (isUpright ? (x - room.x) / room.width : (y - room.y) / room.height));
  });
  line.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') return release();
    const sign = KEY_SIGNS[event.key];
    if (sign === undefined) return;
    event.preventDefault();
    place(Number(line.ariaValueNow) + sign * KEY_STEP);
  });
}

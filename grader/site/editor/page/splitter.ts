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

/** Resizes the pane below a splitter to fit its content, unless the user has moved the splitter. */
export function fitSplitter(line: HTMLElement, pane: HTMLElement): void {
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

/** Moves a splitter, unless the user has already moved it. */
export function suggestShare(line: HTMLElement, share: number): void {
  if (!line.dataset['placed']) moveSplitter(line, share);
}

/** Lets the user move a splitter by dragging it or with the arrow keys. */
export function listenToSplitter(line: HTMLElement): void {
  const place = (share: number): void => {
    line.dataset['placed'] = 'true';
    moveSplitter(line, share);
  };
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
    const sign = KEY_SIGNS[event.key];
    if (sign === undefined) return;
    event.preventDefault();
    place(Number(line.ariaValueNow) + sign * KEY_STEP);
  });
}

import { formatTime } from '../diagram/draw-texts.ts';
import type { Drawing, Highlights } from '../diagram/drawing.ts';
import { describeMoment, describeQuiet } from '../run/describe-row.ts';
import { isQuiet } from '../run/rows.ts';
import { html } from './dom.ts';

type LabeledRun = Omit<Drawing, 'layout'>;

/** The maximum number of rows to list. Longer runs list only the rows around the selection. */
const MAX_LISTED_ROWS = 300;

function describeItem(
  { run, labels }: LabeledRun,
  index: number,
  { proofRows }: Highlights,
): string {
  const row = run.rows[index];
  if (!row) return '';
  if (isQuiet(row) && row.differs !== undefined) return describeQuiet(run, index);
  if (isQuiet(row)) return `${Math.round(row.quiet)} ms pass. ${describeQuiet(run, index)}`;
  const events = row.moments.flatMap((i) => run.moments[i] ?? []);
  const text = events.map((event) => describeMoment(event, labels)).join('; ');
  return `${formatTime(row.at)} ms, ${text}${proofRows.has(index) ? ' (part of the proof)' : ''}`;
}

/** A timeline for screen readers: lists its rows as text, and announces the selected one. */
export class EventList {
  // Without an explicit role, Safari doesn't announce a list that has no markers.
  readonly #list = html('ol', { role: 'list', 'aria-label': 'Events' });
  readonly #status = html('p', { role: 'status' });
  readonly element: HTMLElement = html('div', { class: 'unseen' }, this.#status, this.#list);
  #run: Drawing['run'] | undefined;
  #first = 0;
  #selected = 0;

  show(shown: LabeledRun, highlights: Highlights): void {
    const [{ run }, { selectedRow }] = [shown, highlights];
    if (run === this.#run && selectedRow === this.#selected) return;
    // Don't announce the initial selection, or every timeline on a page would be read out on load.
    if (this.#run) this.#status.textContent = describeItem(shown, selectedRow, highlights);
    const findItem = (index: number): Element | undefined =>
      this.#list.children[index - this.#first];
    findItem(this.#selected)?.removeAttribute('aria-current');
    if (run !== this.#run || !findItem(selectedRow)) this.#fill(shown, highlights);
    findItem(selectedRow)?.setAttribute('aria-current', 'true');
    [this.#run, this.#selected] = [run, selectedRow];
  }

  #fill(shown: LabeledRun, highlights: Highlights): void {
    const total = shown.run.rows.length;
    const length = Math.min(total, MAX_LISTED_ROWS);
    const centered = highlights.selectedRow - MAX_LISTED_ROWS / 2;
    this.#first = Math.max(0, Math.min(centered, total - length));
    const items = Array.from({ length }, (_, i) => {
      const position = { 'aria-posinset': this.#first + i + 1, 'aria-setsize': total };
      return html('li', position, describeItem(shown, this.#first + i, highlights));
    });
    this.#list.replaceChildren(...items);
  }
}

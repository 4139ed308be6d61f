import type { NodeId } from '#harness';
import { drawHighlights, drawRows } from '../diagram/draw-diagram.ts';
import { drawOverview, MIN_ROW_HEIGHT } from '../diagram/draw-overview.ts';
import type { Drawing, Highlights } from '../diagram/drawing.ts';
import {
  CHARACTER_WIDTH,
  createLayout,
  findRowAt,
  rowTop,
  type DiagramLayout,
} from '../diagram/layout.ts';
import { shape } from '../diagram/shapes.ts';
import { BOTTOM, diagramHeight, findVisibleRows, revealRow } from '../diagram/viewport.ts';
import { html, toSvg } from './dom.ts';
import { EventList } from './event-list.ts';

/** The height of the row of node names. Must match `.heads` in run-diagram.css. */
const HEAD_HEIGHT = 30;
/** Extra rows to draw above and below the viewport, so that most steps need no redraw. */
const SPARE_ROWS = 12;

function createHead(node: NodeId, x: number): HTMLElement {
  const head = html('span', { class: 'head' }, node);
  head.style.left = `${x}px`;
  return head;
}

/** The row height at each zoom level except `MAX_ZOOM`, which scales the whole run to fit. */
const ROW_HEIGHTS = [22, 10, 5] as const;
export const MAX_ZOOM = ROW_HEIGHTS.length;

/** The label width, in characters, when the diagram scrolls horizontally. */
const WIDE_LABEL_CHARS = 48;

/** Printing includes up to this many rows on each side of the visible ones. */
const MAX_PRINTED_ROWS = 1000;
/** The printable width of A4 and Letter paper, in CSS pixels. */
const PAPER_WIDTH = 700;

/** A scrollable run diagram. It is virtualized: only rows near the viewport are in the DOM. */
export class RunDiagram {
  /** The diagram scrolls horizontally if labels would get fewer characters than this. */
  minLabelChars = 8;
  /** An optional custom layout. If it returns undefined, the zoom level determines the layout. */
  layOut: ((run: Drawing['run'], width: number) => DiagramLayout | undefined) | undefined;
  readonly element = html('div', {
    class: 'diagram',
    tabindex: 0,
    role: 'group',
    'aria-label': 'Run diagram. Use the arrow keys to move between events.',
  });
  readonly #events = new EventList();
  readonly #heads = html('div', { class: 'heads', 'aria-hidden': 'true' });
  readonly #canvas = toSvg(shape('svg', { class: 'rows', 'aria-hidden': 'true' }));
  readonly #backs = toSvg(shape('g', {}));
  readonly #rows = toSvg(shape('g', {}));
  readonly #space = html('div', { class: 'space' }, this.#canvas);
  #drawing: Drawing | undefined;
  #highlights: Highlights = { selectedRow: 0, proofRows: new Set(), past: undefined };
  /** The range of rows currently in the DOM, inclusive. */
  #drawn: readonly [number, number] = [0, -1];
  // Cached, because reading these from the DOM forces a layout.
  #width = 0;
  #height = 0;
  #top = 0;

  /**
   * @param onPick called when the user clicks a row
   * @param onResize called when the size changes and the diagram needs redrawing
   */
  constructor(onPick: (row: number) => void, onResize: () => void) {
    this.#canvas.append(this.#backs, this.#rows);
    this.element.append(this.#events.element, this.#heads, this.#space);
    this.element.addEventListener('scroll', () => this.#scroll(), { passive: true });
    this.#space.addEventListener('click', (event) => {
      if (!this.#drawing) return;
      const top = this.#space.getBoundingClientRect().top;
      onPick(findRowAt(this.#drawing.layout, event.clientY - top));
    });
    new ResizeObserver(([size]) => {
      if (!size) return;
      this.#width = size.contentRect.width;
      this.#height = size.contentRect.height - HEAD_HEIGHT;
      onResize();
    }).observe(this.element);
    window.addEventListener('beforeprint', () => this.#prepareForPrint());
    window.addEventListener('afterprint', onResize);
  }

  /** Draws a run and scrolls to the selected row. `zoom` is from 0 (closest) to `MAX_ZOOM`. */
  show({ run, labels }: Omit<Drawing, 'layout'>, highlights: Highlights, zoom: number): void {
    const { layout, run: shownRun } = this.#drawing ?? {};
    const wanted = (this.#width > 0 && this.layOut?.(run, this.#width)) || this.#fit(run, zoom);
    const { rowHeight } = wanted;
    const isSame =
      layout?.width === wanted.width && layout.gap === wanted.gap && layout.rowHeight === rowHeight;
    if (!isSame || run !== shownRun) this.#arrange({ run, labels, layout: wanted });
    this.#highlights = highlights;
    this.#events.show({ run, labels }, highlights);
    // Stay at the top until the height is known. The selected row then scrolls in from the bottom,
    // so the events leading up to it are visible.
    const row = this.#height > 0 ? highlights.selectedRow : 0;
    const top = revealRow(this.#viewport, wanted, run.rows.length, row);
    const isMoved = top !== this.#top;
    this.#top = top;
    this.#drawMissing();
    this.#highlight();
    if (isMoved) this.element.scrollTop = top;
  }

  #fit({ rows, nodes }: Drawing['run'], zoom: number): DiagramLayout {
    const whole = this.#height / rows.length;
    const rowHeight = ROW_HEIGHTS[zoom] ?? Math.min(whole, ROW_HEIGHTS.at(-1) ?? whole);
    const fitted = createLayout(nodes, this.#width, rowHeight);
    const isTight = fitted.width - fitted.words < this.minLabelChars * CHARACTER_WIDTH;
    return isTight ? createLayout(nodes, this.#width, rowHeight, WIDE_LABEL_CHARS) : fitted;
  }

  get #viewport() {
    return { top: this.#top, height: this.#height };
  }

  #arrange(drawing: Drawing): void {
    const { run, layout } = drawing;
    this.#drawing = drawing;
    this.#drawn = [0, -1];
    this.#space.style.height = `${diagramHeight(layout, run.rows.length)}px`;
    this.#space.style.minWidth = this.#heads.style.minWidth =
      layout.width > this.#width && this.#width > 0 ? `${layout.width}px` : '';
    const longest = Math.max(...run.nodes.map(({ length }) => length));
    this.#heads.classList.toggle('crowded', (longest + 0.5) * CHARACTER_WIDTH > layout.gap);
    this.#heads.replaceChildren(
      ...run.nodes.map((node) => createHead(node, layout.columns.get(node) ?? 0)),
    );
  }

  #prepareForPrint(): void {
    if (!this.#drawing) return;
    const { nodes } = this.#drawing.run;
    this.#arrange({ ...this.#drawing, layout: createLayout(nodes, PAPER_WIDTH, ROW_HEIGHTS[0]) });
    this.#draw(MAX_PRINTED_ROWS);
    this.#highlight();
  }

  countVisibleRows(): number {
    return Math.floor(this.#height / (this.#drawing?.layout.rowHeight ?? Infinity));
  }

  #scroll(): void {
    this.#top = this.element.scrollTop;
    if (this.#drawMissing()) this.#highlight();
  }

  /** Redraws if any visible row isn't in the DOM. Returns whether it did. */
  #drawMissing(): boolean {
    if (!this.#drawing) return false;
    const { layout, run } = this.#drawing;
    const [first, last] = findVisibleRows(this.#viewport, layout, run.rows.length);
    if (first >= this.#drawn[0] && last <= this.#drawn[1]) return false;
    this.#draw(SPARE_ROWS);
    return true;
  }

  #draw(spare: number): void {
    if (!this.#drawing) return;
    const { layout, run } = this.#drawing;
    const { rowHeight, width } = layout;
    this.#drawn = findVisibleRows(this.#viewport, layout, run.rows.length, spare);
    const [first, last] = this.#drawn;
    const top = rowTop(layout, first);
    const height = rowTop(layout, last + 1) - top + BOTTOM;
    this.#canvas.setAttribute('viewBox', `0 ${top} ${width} ${height}`);
    this.#canvas.setAttribute('width', String(width));
    this.#canvas.setAttribute('height', String(height));
    this.#canvas.style.top = `${top}px`;
    const isOverview = rowHeight < MIN_ROW_HEIGHT;
    const shapes = isOverview ? drawOverview(this.#drawing) : drawRows(this.#drawing, first, last);
    this.#rows.replaceChildren(...shapes.map(toSvg));
  }

  /** Updates only the highlights. Moving the selection doesn't usually require redrawing rows. */
  #highlight(): void {
    if (!this.#drawing) return;
    const { past } = this.#highlights;
    this.#backs.replaceChildren(
      ...drawHighlights(this.#drawing.layout, this.#highlights).map(toSvg),
    );
    for (const part of this.#rows.querySelectorAll<SVGElement>('[data-moment]'))
      part.classList.toggle('faded', past?.[Number(part.dataset['moment'])] === 0);
  }
}

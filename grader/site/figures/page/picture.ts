/**
 * The cluster diagram: nodes in a ring, messages on their links, and a state card for each node.
 */
import type { NodeId } from '#harness';
import { hueClass } from '../../../viewer/diagram/drawing.ts';
import type { LabView, Stage } from '../../../viewer/lab-view.ts';
import { createChip } from '../../../viewer/page/create-chip.ts';
import { button, html, moveFocus } from '../../../viewer/page/dom.ts';
import { nameLink } from '../run/run-changes.ts';
import type { PictureCard, Scene } from '../run/scene.ts';
import { FLIGHT_MS, prefersReducedMotion, keyOf, Ring } from './ring.ts';

/**
 * Describes a button. `key` identifies its action, so that focus can be restored after a redraw.
 */
export type Offer = {
  readonly key: string;
  readonly text: string;
  readonly title?: string;
  readonly isDisabled?: boolean | undefined;
  act(): void;
};

export type PictureOffers = {
  ofNode(node: NodeId): readonly Offer[];
  ofLink(a: NodeId, b: NodeId): readonly Offer[];
  ofFlight(flight: Scene['flights'][number]): readonly Offer[];
};

type Stages = LabView['stages'];

const createButton = ({ key, text, title, isDisabled, act }: Offer): HTMLButtonElement =>
  button(text, act, { 'data-key': key, title, disabled: isDisabled });

/** Creates the legend that explains the chip styles on the state cards. */
export const createLegend = ({ stages }: Pick<LabView, 'stages'>): HTMLElement[] =>
  Object.entries(stages).map(([stage, text]) =>
    createChip('token', { text, stage: stage as Stage }),
  );

const nameCard = ({ node, title }: PictureCard): string => node ?? title;

function createState(
  card: PictureCard,
  stopped: string | undefined,
  stages: Stages,
): HTMLElement[] {
  const { title, summary, badge, figure, lines, alarm } = card;
  const head = html(
    'p',
    { class: 'caption' },
    html('b', {}, title),
    html('span', { class: alarm ? 'alarm' : 'summary' }, alarm ?? stopped ?? summary),
    ...(badge ? [createChip('token', badge)] : []),
    ...(figure === undefined ? [] : [html('strong', {}, figure)]),
  );
  const body = lines.map(({ name, chips }) =>
    html(
      'p',
      {},
      html('small', {}, name),
      ...(chips.length > 0 ? chips.map((chip) => createChip('token', chip, stages)) : ['–']),
    ),
  );
  return [head, ...body];
}

/**
 * Whether a message appears in the message list. A lost message stays in the list, so that the
 * other rows don't shift, unless its link is cut.
 */
const isListed = ({ state, send }: Scene['flights'][number], { cuts }: Scene): boolean =>
  state === 'lost' ? !cuts.has(nameLink(send.node, send.to)) : state !== 'arrived';

function createRow(flight: Scene['flights'][number], offers: readonly Offer[]): HTMLElement {
  const { send, text, note, detail, color, state } = flight;
  const words = [note, detail].filter(Boolean).join(', ');
  return html(
    'li',
    { class: `${state}${hueClass(color)}`, 'data-flight': keyOf(flight) },
    html(
      'span',
      { class: 'words' },
      `${send.node} → ${send.to} `,
      html('b', {}, text),
      html('small', {}, words && ` ${words}`),
    ),
    html('small', {}, state === 'flying' ? '' : state),
    ...offers.map(createButton),
  );
}

export class Picture {
  readonly element: HTMLElement;
  readonly #ring = new Ring();
  readonly #stage = html('div', { class: 'stage' }, this.#ring.element);
  readonly #rows = html('ul', { class: 'flights', 'aria-label': 'Messages in flight' });
  readonly #cards = new Map<NodeId, { card: HTMLElement; state: Element; offers: Element }>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param between elements to place between the diagram and the message list */
  constructor(...between: readonly HTMLElement[]) {
    const dock = html('div', { class: 'dock' }, ...between, this.#rows);
    this.element = html('div', { class: 'picture' }, this.#stage, dock);
    // Messages in the ring are too small for buttons, so a click focuses the message's list row.
    this.#ring.element.addEventListener('click', ({ target }) => {
      const { flight } = (target as Element).closest<HTMLElement>('[data-flight]')?.dataset ?? {};
      this.#rows.querySelector<HTMLElement>(`[data-flight="${flight}"] button`)?.focus();
    });
  }

  /** @param isMoving whether to animate the transition from the previous scene */
  show(scene: Scene, offers: PictureOffers, isMoving: boolean, stages: Stages): void {
    const focused = this.element.querySelector<HTMLElement>('[data-key]:focus');
    const places = [...this.element.querySelectorAll('[data-key]')];
    this.#layOut(scene);
    const isArriving = this.#ring.showFlights(scene, isMoving && !prefersReducedMotion());
    this.#ring.showLinks(scene, (a, b) => offers.ofLink(a, b).map(createButton));
    for (const [node, card] of this.#cards)
      if (scene.nodes.includes(node))
        card.offers.replaceChildren(...offers.ofNode(node).map(createButton));
    const rows = scene.flights.map((flight) => [flight, offers.ofFlight(flight)] as const);
    this.#rows.replaceChildren(
      ...rows
        .filter(([flight, all]) => all.length > 0 || isListed(flight, scene))
        .map((row) => createRow(...row)),
    );
    // Wait for the arrival animation to finish before showing the nodes' new state.
    clearTimeout(this.#timer);
    if (isArriving)
      this.#timer = setTimeout(() => this.#showStates(scene, true, stages), FLIGHT_MS);
    else this.#showStates(scene, isMoving, stages);
    if (focused) this.#refocus(focused, places.indexOf(focused));
  }

  fireTimer(node: NodeId): void {
    this.#ring.fireTimer([...this.#cards.keys()], node);
  }

  /** Restores focus to the same button or, failing that, to a nearby enabled one. */
  #refocus({ dataset: { key } }: HTMLElement, place: number): void {
    const all = [...this.element.querySelectorAll<HTMLButtonElement>('[data-key]')];
    const isUsable = ({ disabled }: HTMLButtonElement): boolean => !disabled;
    const same = all.find(({ dataset }) => dataset['key'] === key);
    const near = [...all.slice(place), ...all.slice(0, place).toReversed()];
    moveFocus([...(same ? [same] : []), ...near].find(isUsable));
  }

  /** Creates a card for each node, plus any cards that describe the whole cluster. */
  #layOut({ nodes, cards: all }: Scene): void {
    const names = [...new Set([...nodes, ...all.map(nameCard)])];
    if (names.join() === [...this.#cards.keys()].join()) return;
    this.#cards.clear();
    for (const node of names) {
      const [state, offers] = [html('div'), html('div', { class: 'offers' })];
      const card = html('div', { role: 'group', 'aria-label': node }, state, offers);
      this.#cards.set(node, { card, state, offers });
    }
    this.#stage.dataset['nodes'] = String(nodes.length);
    const cards = [...this.#cards.values()].map(({ card }) => card);
    this.#stage.replaceChildren(this.#ring.element, ...cards);
  }

  #showStates(scene: Scene, isMoving: boolean, stages: Stages): void {
    this.#ring.showNodes(scene);
    for (const [node, { card, state }] of this.#cards) {
      const plain = { title: node, summary: '', lines: [] };
      const shown: PictureCard = scene.cards.find((one) => nameCard(one) === node) ?? plain;
      const stopped = scene.stopped.get(node);
      const listValues = () => [...state.querySelectorAll('.token, strong')];
      const before = new Set(listValues().map((one) => one.className + one.textContent));
      card.className = `server ${stopped ?? ''}${shown.alarm ? ' harmed' : ''}`;
      state.replaceChildren(...createState(shown, stopped, stages));
      for (const one of isMoving ? listValues() : [])
        if (!before.has(one.className + one.textContent) && !prefersReducedMotion())
          one.animate({ scale: [1.5, 1], opacity: [0, 1] }, { duration: 350, easing: 'ease-out' });
    }
  }
}

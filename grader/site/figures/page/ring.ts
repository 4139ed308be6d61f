/** The nodes in a ring, their links, and the messages that travel on them. */
import type { NodeId } from '#harness';
import { hueClass } from '../../../viewer/diagram/drawing.ts';
import { line, shape } from '../../../viewer/diagram/shapes.ts';
import { html, toSvg, unseen } from '../../../viewer/page/dom.ts';
import { nameLink } from '../run/run-changes.ts';
import type { Scene } from '../run/scene.ts';

type Flight = Scene['flights'][number];
/** Coordinates as percentages of the ring's width and height. */
type Point = readonly [x: number, y: number];

/** The duration of a message's departure or arrival animation. */
export const FLIGHT_MS = 380;
/** In clusters larger than this, only links that are cut or carry a message are drawn. */
const MAX_MESHED = 5;
/** The most messages drawn per link and direction. The rest appear only in the message list. */
const MAX_STACKED = 3;
/** From this width in pixels, a ring of many nodes has room for the messages on its links. */
const SPACIOUS = 600;

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches;

export const keyOf = ({ send, state }: Flight): string =>
  `${send.id}${state === 'held' ? ' held' : ''}`;

function placeNode(nodes: readonly NodeId[], node: NodeId): Point {
  const [i, count] = [nodes.indexOf(node), nodes.length];
  if (count <= 2) return [i === 0 ? 12 : 88, 50];
  if (count === 3) return i === 0 ? [50, 15] : [i === 1 ? 10 : 90, 82];
  const angle = (2 * Math.PI * i) / count;
  return [50 - 40 * Math.sin(angle), 52 - 39 * Math.cos(angle)];
}

const findBetween = ([x0, y0]: Point, [x1, y1]: Point, part: number): Point => [
  x0 + (x1 - x0) * part,
  y0 + (y1 - y0) * part,
];

const toStyle = ([x, y]: Point) => ({ left: `${x}%`, top: `${y}%` });

/**
 * Centers an element on a point, but moves it inward if it would stick out of the picture.
 * @param offset a further shift, as percentages of the element's own size
 */
function put(element: HTMLElement, point: Point, [right, down]: Point = [0, 0]): HTMLElement {
  const [x] = point;
  const translate = `clamp(${-x}cqw, ${right - 50}%, ${100 - x}cqw - 100%) ${down - 50}%`;
  Object.assign(element.style, toStyle(point), { translate });
  return element;
}

export class Ring {
  readonly #links = html('div');
  readonly #nodes = html('div', { 'aria-hidden': 'true' });
  readonly #letters = html('div', { 'aria-hidden': 'true' });
  readonly element = html('div', { class: 'ring' }, this.#links, this.#nodes, this.#letters);
  /** The messages currently on screen, by key. */
  #drawn = new Map<string, { letter: HTMLElement; flight: Flight }>();

  get #isSpacious(): boolean {
    return this.element.clientWidth >= SPACIOUS;
  }

  showLinks({ nodes, cuts, flights }: Scene, offer: (a: NodeId, b: NodeId) => HTMLElement[]): void {
    const used = new Set([...cuts, ...flights.map(({ send }) => nameLink(send.node, send.to))]);
    const links = nodes
      .flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ a, b, name: nameLink(a, b) })))
      .filter(({ name }) => nodes.length <= MAX_MESHED || used.has(name))
      .map((link) => ({ ...link, from: placeNode(nodes, link.a), to: placeNode(nodes, link.b) }));
    const lines = links.map(({ name, from, to }) => line(cuts.has(name) ? 'cut' : '', from, to));
    const attributes = {
      viewBox: '0 0 100 100',
      preserveAspectRatio: 'none',
      'aria-hidden': 'true',
    };
    const offCenter = this.#isSpacious ? 0.58 : 0.68;
    const buttons = links.flatMap(({ a, b, name, from, to }) =>
      offer(a, b).map((one) => {
        one.className = cuts.has(name) ? 'scissors cut' : 'scissors';
        // A square's two diagonals cross in the middle, so their buttons go nearer to one end.
        const isDiagonal = nodes.length === 4 && nodes.indexOf(b) - nodes.indexOf(a) === 2;
        return put(one, findBetween(from, to, isDiagonal ? offCenter : 0.5));
      }),
    );
    const cut = links.filter(({ name }) => cuts.has(name));
    const words = unseen(cut.map(({ a, b }) => `The link between ${a} and ${b} is cut.`).join(' '));
    this.#links.replaceChildren(toSvg(shape('svg', attributes, ...lines)), words, ...buttons);
  }

  showNodes({ nodes, cards, stopped }: Scene): void {
    const discs = nodes.map((node) => {
      const { badge, isInCharge, hasTimer, alarm } = cards.find((one) => one.node === node) ?? {};
      const looks = [isInCharge && 'crowned', hasTimer && 'timed', alarm && 'harmed'];
      const names = stopped.get(node) ?? looks.filter(Boolean).join(' ');
      const attributes = { class: `disc ${names}${hueClass(badge?.color)}`, 'data-node': node };
      const disc = html('span', attributes, node);
      return put(disc, placeNode(nodes, node));
    });
    this.#nodes.replaceChildren(...discs);
  }

  /** Plays a ripple animation to show that a node's timer fired. */
  fireTimer(nodes: readonly NodeId[], node: NodeId): void {
    if (prefersReducedMotion()) return;
    const wave = put(html('span', { class: 'disc wave' }), placeNode(nodes, node));
    this.#letters.append(wave);
    wave.animate({ scale: [1, 2], opacity: [1, 0] }, 600).onfinish = () => wave.remove();
  }

  /** Draws the messages. Returns whether it started any arrival animations. */
  showFlights({ nodes, flights }: Scene, isMoving: boolean): boolean {
    const before = this.#drawn;
    const stacks = new Map<string, number>();
    const shown = flights.filter(
      ({ send }) => nodes.includes(send.node) && nodes.includes(send.to),
    );
    this.#drawn = new Map();
    for (const flight of shown) {
      const link = `${flight.send.node} ${flight.send.to}`;
      const place = stacks.get(link) ?? 0;
      if (flight.state === 'arrived' || place >= MAX_STACKED) continue;
      stacks.set(link, place + 1);
      this.#drawn.set(keyOf(flight), { flight, letter: this.#createLabel(nodes, flight, place) });
    }
    const arriving = [...before].filter(
      ([key, { flight }]) =>
        isMoving &&
        !this.#drawn.has(key) &&
        shown.some(({ send, state }) => send.id === flight.send.id && state === 'arrived'),
    );
    const waves = this.#letters.querySelectorAll('.wave');
    this.#letters.replaceChildren(...waves, ...[...this.#drawn.values()].map((one) => one.letter));
    const hidden = { scale: 0.3, opacity: 0, translate: '-50% -50%' };
    for (const [, { letter, flight }] of arriving) {
      this.#letters.append(letter);
      const end = { ...hidden, ...toStyle(placeNode(nodes, flight.send.to)) };
      const timing = { duration: FLIGHT_MS, easing: 'ease-in', fill: 'forwards' } as const;
      letter.animate([end], timing).onfinish = () => letter.remove();
    }
    const known = new Set([...before.values()].map(({ flight }) => flight.send.id));
    const delay = arriving.length > 0 ? FLIGHT_MS : 0;
    for (const { letter, flight } of isMoving ? this.#drawn.values() : []) {
      if (known.has(flight.send.id)) continue;
      const start = { ...hidden, ...toStyle(placeNode(nodes, flight.send.node)), offset: 0 };
      letter.animate([start], {
        duration: FLIGHT_MS,
        delay,
        easing: 'ease-out',
        fill: 'backwards',
      });
    }
    return arriving.length > 0;
  }

  /** Creates a message's label, placed near the sender and on the outer side of the link. */
  #createLabel(nodes: readonly NodeId[], flight: Flight, place: number): HTMLElement {
    const { send, text, note = '', color, state } = flight;
    const [from, to] = [placeNode(nodes, send.node), placeNode(nodes, send.to)];
    const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
    const { clientWidth: width, clientHeight: height } = this.element;
    const arrow = html('i');
    arrow.style.rotate = `${Math.atan2(dy * (height || 1), dx * (width || 1))}rad`;
    const letter = html(
      'span',
      { class: `letter ${state}${hueClass(color)}`, 'data-flight': keyOf(flight) },
      arrow,
      html('span', {}, html('b', {}, text), html('small', {}, state === 'flying' ? note : state)),
    );
    const isPair = nodes.length <= 2;
    const [x, y] = findBetween(from, to, isPair ? 0.36 : 0.28);
    // Offsets are percentages of the label's size. Labels near the lower nodes get a smaller
    // sideways offset, because the state cards leave less room there.
    const isOnLink = nodes.length > 3 && this.#isSpacious;
    const isLevel = !isOnLink && Math.abs(dy) < 1;
    const aside = isOnLink || isLevel ? 0 : Math.sign(x - 50) * (dy > 0 ? 52 : 12);
    const below = isPair ? -Math.sign(dx) : Number(isLevel);
    const right = aside + place * (isPair ? Math.sign(dx) * 105 : 6);
    const down = below * 85 - (isPair ? 0 : place * (isOnLink ? 105 : 60));
    return put(letter, [x, y], [right, down]);
  }
}

import type { Shape } from '../diagram/shapes.ts';

type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

function fill<E extends Element>(
  node: E,
  attributes: Attributes,
  children: readonly (Node | string)[],
): E {
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined && value !== false)
      node.setAttribute(name, value === true ? '' : String(value));
  node.append(...children);
  return node;
}

/** Creates an element. Strings become text nodes, so program output is never parsed as HTML. */
export const html = <T extends keyof HTMLElementTagNameMap>(
  tag: T,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[T] => fill(document.createElement(tag), attributes, children);

/** Renders the parts of a text that are in backticks as code. */
export const renderCode = (text: string): (Node | string)[] =>
  text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? html('code', {}, part) : part));

const SVG = 'http://www.w3.org/2000/svg';

export const toSvg = ({ tag, attributes, children }: Shape): SVGElement =>
  fill(
    document.createElementNS(SVG, tag),
    attributes,
    children.map((child) => (typeof child === 'string' ? child : toSvg(child))),
  );

export function button(text: string, onClick: () => void, attributes: Attributes = {}) {
  const element = html('button', { type: 'button', ...attributes }, text);
  element.addEventListener('click', onClick);
  return element;
}

/** Text for screen readers only. */
export const unseen = (text: string): HTMLElement => html('span', { class: 'unseen' }, text);

/**
 * Focuses an element. It is scrolled into view only for keyboard users, so that the page doesn't
 * move during a click or tap.
 */
export function moveFocus(element: HTMLElement | null | undefined): void {
  element?.focus({ preventScroll: true });
  if (element?.matches(':focus-visible')) element.scrollIntoView({ block: 'nearest' });
}

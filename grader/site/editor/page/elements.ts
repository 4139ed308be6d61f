import { button, html } from '../../../viewer/page/dom.ts';
import { loadScript } from '../../page/load-script.ts';
import type { Action, Piece } from '../text/commands.ts';

export { button, html, loadScript };

export type Act = (action: Action) => void;

/** Returns an element from the page's static HTML. Throws if it is missing. */
export function find<T extends HTMLElement = HTMLElement>(id: string): T {
  const element = document.getElementById(id);
  if (!element) throw new Error(`the page has no #${id}`);
  return element as T;
}

export const onClick = (id: string, listen: () => unknown): void =>
  find(id).addEventListener('click', () => void listen());

/**
 * Renders text as a link or button if it has an action. Links open in a new tab, so that the editor
 * keeps its report and undo history.
 */
export function createPiece({ text, action }: Piece, act: Act): HTMLElement | string {
  if (!action) return text;
  if (action.kind === 'clone') return html('i', {}, text);
  if (action.kind === 'link') return html('a', { href: action.href, target: '_blank' }, text);
  return button(text, () => act(action), { class: 'inline', 'data-does': action.kind });
}

/** Opens a modal dialog, which is removed from the DOM when it closes. */
export function openDialog(title: string, ...content: readonly Node[]): HTMLDialogElement {
  const dialog = html('dialog', { 'aria-label': title });
  const close = button('Close', () => dialog.close());
  dialog.append(html('div', { class: 'bar' }, html('h2', {}, title), close), ...content);
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

import { MARK_LEGEND } from '../diagram/marks.ts';
import { mark, shape } from '../diagram/shapes.ts';
import { button, html, toSvg } from './dom.ts';
import type { Command } from './keyboard.ts';

const KEY_LABELS: Readonly<Record<string, string>> = {
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'Page ↑',
  PageDown: 'Page ↓',
};

const describeKey = (key: string): string => KEY_LABELS[key] ?? key;

const createKeys = (commands: readonly Command[]): HTMLElement[] =>
  commands.flatMap(({ keys, text }) => [
    html('dt', {}, ...keys.flatMap((key) => [html('kbd', {}, describeKey(key)), ' '])),
    html('dd', {}, text),
  ]);

/** Creates the legend entries that explain the diagram's symbols. */
export const createMarkLegend = (): HTMLElement[] =>
  MARK_LEGEND.flatMap(([{ path, style }, text]) => {
    const sign = shape('svg', { width: 16, height: 16 }, mark(style, [8, 8], path));
    return [html('dt', {}, toSvg(sign)), html('dd', {}, text)];
  });

/** Creates the dialog with the keyboard shortcuts and the legend. */
export function createHelp(commands: readonly Command[]): HTMLDialogElement {
  const dialog = html(
    'dialog',
    { 'aria-label': 'Shortcuts and legend' },
    html(
      'div',
      { class: 'help' },
      html('section', {}, html('h2', {}, 'Shortcuts'), html('dl', {}, ...createKeys(commands))),
      html('section', {}, html('h2', {}, 'Legend'), html('dl', {}, ...createMarkLegend())),
    ),
    button('Close', () => dialog.close()),
  );
  return dialog;
}

import { hueClass } from '../diagram/drawing.ts';
import type { Chip, LabView } from '../lab-view.ts';
import { html, unseen } from './dom.ts';

/**
 * Creates a chip, styled according to its stage. The stage is also given as text, for tooltips and
 * screen readers.
 */
export function createChip(
  className: string,
  { text, color, stage, title }: Chip,
  stages: LabView['stages'] = {},
): HTMLElement {
  const words = stage && (title ?? stages[stage]);
  const style = `${className} ${stage ?? 'kept'}${hueClass(color)}`;
  return html(
    'span',
    { class: style, title: title ?? words },
    text,
    words ? unseen(` (${words})`) : '',
  );
}

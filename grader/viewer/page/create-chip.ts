import { hueClass } from '../diagram/drawing.ts';
import type { Chip, LabView } from '../lab-view.ts';
import { html, unseen } from './dom.ts';

/** A chip's style shows its stage. Screen readers and tooltips get the same in words. */
export function createChip(
  className: string,
  { text, colour, stage, title }: Chip,
  stages: LabView['stages'] = {},
): HTMLElement {
  const words = stage && (title ?? stages[stage]);
  const style = `${className} ${stage ?? 'kept'}${hueClass(colour)}`;
  return html(
    'span',
    { class: style, title: title ?? words },
    text,
    words ? unseen(` (${words})`) : '',
  );
}

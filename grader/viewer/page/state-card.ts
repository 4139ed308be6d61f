import { hueClass } from '../diagram/drawing.ts';
import type { LabView, Stage } from '../lab-view.ts';
import type { CardWithStatus } from '../run/viewer-state.ts';
import { createChip } from './create-chip.ts';
import { html } from './dom.ts';

/** Renders a state card. If the node is down or paused, that status replaces its summary. */
export function createStateCard(
  { card, lane, isSelected }: CardWithStatus,
  { stages }: LabView,
): HTMLElement {
  const { title, summary, badge, lines } = card;
  const condition = lane === 'down' || lane === 'paused' ? lane : summary;
  const head = html('h3', {}, title, html('span', { class: 'summary' }, condition));
  if (badge) head.append(html('span', { class: `badge${hueClass(badge.color)}` }, badge.text));
  const body = lines.map(({ name, chips }) =>
    html(
      'div',
      { class: 'line' },
      html('span', { class: 'name' }, name),
      ...(chips.length > 0 ? chips.map((chip) => createChip('chip', chip, stages)) : ['empty']),
    ),
  );
  return html('section', { class: `card ${lane}${isSelected ? ' selected' : ''}` }, head, ...body);
}

/** Creates the legend that explains the chip styles and colors. */
export const createLegend = ({ stages, colored }: LabView): HTMLElement =>
  html(
    'div',
    { class: 'legend' },
    ...Object.entries(stages).map(([stage, text]) =>
      createChip('chip', { text, stage: stage as Stage }),
    ),
    ...(colored === undefined ? [] : [html('span', {}, `Each ${colored} has its own color.`)]),
  );

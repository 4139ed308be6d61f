import type { Plain, TimelineLabels, TraceEvent } from '#harness';
import { describeMoment } from '../run/describe-row.ts';
import { isQuiet } from '../run/rows.ts';
import type { RunModel } from '../run/run-model.ts';
import { html } from './dom.ts';
import { rememberFold, type PanelMemory } from './panel-memory.ts';

/** Returns an event's payload, for the expandable "Content" section. */
function findContent(event: TraceEvent): Plain | undefined {
  switch (event.type) {
    case 'send':
    case 'deliver':
      return event.message;
    case 'save':
    case 'durable':
      return event.cells;
    case 'invoke':
      return event.args;
    case 'return':
      return event.value;
    case 'probe':
      return event.data;
    case 'say':
      return event.details;
    case 'bug':
      return event.error.stack;
    default:
      return undefined;
  }
}

/** Longer payloads are truncated: they are slow to render and too long to read. */
const MAX_CONTENT = 5000;

function formatContent(content: Plain): string {
  const text = typeof content === 'string' ? content : JSON.stringify(content, undefined, 1);
  return text.length > MAX_CONTENT ? `${text.slice(0, MAX_CONTENT)}…` : text;
}

/** Lists all events in a row, followed by the main event's payload. */
export function createEventPanel(
  { rows, moments }: RunModel,
  place: number,
  labels: TimelineLabels,
  panels: PanelMemory,
): readonly Node[] {
  const row = rows[place];
  if (!row || isQuiet(row)) return [];
  const shown = row.moments.flatMap((i) => moments[i] ?? []);
  const main = moments[row.main];
  const content = main && findContent(main.event);
  const lines = [
    html('p', { class: 'at' }, `${row.at.toFixed(3)} ms`),
    ...shown.map((moment) => html('p', {}, describeMoment(moment, labels))),
  ];
  if (content === undefined) return lines;
  const title = html('summary', {}, 'Content');
  const fold = html('details', {}, title, html('pre', {}, formatContent(content)));
  return [...lines, rememberFold(fold, 'content', panels)];
}

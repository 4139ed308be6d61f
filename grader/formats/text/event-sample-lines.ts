/** Summarizes a flood of messages. */
import type { FailureDetails } from '../../engine/parent/score/score.ts';
import type { LocatedSample } from '../../engine/parent/score/stopped-run.ts';
import { formatInteger, formatMs } from '../../kit/values.ts';
import { formatCount } from './format-count.ts';
import { truncateLine } from './grade-lines.ts';
import { formatNodes } from './stall-lines.ts';
import { appendPlace, wrapText, type TerminalStyle } from './terminal-style.ts';

const MAX_CALLERS = 4;

/** Asks about a high message rate, for a failure whose rule has no question of its own. */
export const askAboutRate = ({ sample, violation }: FailureDetails): string | undefined =>
  sample?.messages && sample.period < 3 && violation?.text.endsWith('?') === false
    ? 'Why are these messages sent so often?'
    : undefined;

function summaryLines({ sample, shrunkRun }: FailureDetails, width: number): string[] {
  if (!sample?.messages) return [];
  const when = sample.ms ? `within ${formatMs(sample.ms)}` : 'in one instant';
  const sum = `${formatCount(sample.messages, 'message')} ${when}`;
  const run = shrunkRun?.runs ? 'the original run' : 'this run';
  return wrapText(`Late in ${run}, the nodes sent ${sum}:`, width, '  ');
}

type MessageKind = LocatedSample['kinds'][number];

const listKinds = ({ sample }: FailureDetails): readonly MessageKind[] =>
  sample?.messages ? sample.kinds : [];

const describeKind = ({ name, nodes, count }: MessageKind): string =>
  `${formatInteger(count)} ${name || 'unnamed'}, from ${formatNodes(nodes)}`;

/** Counts each kind of message, and names the line that sends it. */
export const eventSampleLines = (
  failure: FailureDetails,
  { width, dim }: TerminalStyle,
): string[] => [
  ...summaryLines(failure, width),
  ...listKinds(failure).flatMap((kind) => {
    const { places } = kind;
    const names = places.flatMap((place) => place.name || []).slice(0, MAX_CALLERS);
    const callers = names.length > 0 ? ` (${names.join(' ← ')})` : '';
    const where = places.slice(0, 1).map(({ file, line }) => `sent at ${file}:${line}${callers}`);
    return [
      ...wrapText(describeKind(kind), width, '    '),
      ...where.flatMap((text) => wrapText(text, width, '      ').map(dim)),
    ];
  }),
];

/** Gives each of the most frequent kinds one row, unless the whole summary fits. */
export function shortSampleLines(
  failure: FailureDetails,
  style: TerminalStyle,
  maxRows: number,
): string[] {
  const whole = eventSampleLines(failure, style);
  if (whole.length <= maxRows) return whole;
  const kinds = listKinds(failure).flatMap((kind) =>
    appendPlace([truncateLine(`    ${describeKind(kind)}`, style.width)], kind.places[0], style),
  );
  return [...summaryLines(failure, style.width), ...kinds].slice(0, Math.max(2, maxRows));
}

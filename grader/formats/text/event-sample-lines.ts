/** Summarizes a flood of messages. */
import type { FailureDetails } from '../../engine/grading/score.ts';
import { formatInteger, formatMs } from '../../kit/values.ts';
import { formatCount } from './format-count.ts';
import { formatNodes } from './stall-lines.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

const MAX_CALLERS = 4;

/** Whether the report should ask about the high message rate instead of giving the usual hint. */
export const asksAboutRate = ({ sample, violation }: FailureDetails): boolean =>
  sample !== undefined && sample.period < 3 && violation?.text.endsWith('?') === false;

/** Counts each kind of message, and names the line that sends it. */
export function eventSampleLines(failure: FailureDetails, { width, dim }: TerminalStyle): string[] {
  const { sample, shrunkRun } = failure;
  if (!sample?.messages) return [];
  const { ms, messages, kinds } = sample;
  const when = ms ? `within ${formatMs(ms)}` : 'in one instant';
  const sum = `${formatCount(messages, 'message')} ${when}`;
  const run = shrunkRun?.runs ? 'the original run' : 'this run';
  return [
    ...wrapText(`Late in ${run}, the nodes sent ${sum}:`, width, '  '),
    ...kinds.flatMap(({ name, nodes, count, places }) => {
      const who = formatNodes(nodes);
      const names = places.flatMap((place) => place.name || []).slice(0, MAX_CALLERS);
      const callers = names.length > 0 ? ` (${names.join(' ← ')})` : '';
      const where = places.slice(0, 1).map(({ file, line }) => `sent at ${file}:${line}${callers}`);
      return [
        ...wrapText(`${formatInteger(count)} ${name || 'unnamed'}, from ${who}`, width, '    '),
        ...where.flatMap((text) => wrapText(text, width, '      ').map(dim)),
      ];
    }),
    ...(asksAboutRate(failure) ? ['  Ask yourself: Why are these messages sent so often?'] : []),
  ];
}

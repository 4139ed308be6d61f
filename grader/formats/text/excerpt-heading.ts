/** Introduces an excerpt of the student's code. */
import type { CodeExcerpt } from '../../engine/parent/evidence/code-excerpts.ts';
import { formatMs } from '../../kit/values.ts';
import { fitText } from './function-lines.ts';
import { truncateLine } from './grade-lines.ts';
import type { TerminalStyle } from './terminal-style.ts';

/** A heading wraps only if one row would leave less than this for its event. */
const MIN_EVENT_LENGTH = 40;

const ACTIONS: Readonly<Record<string, string>> = {
  called: 'made the call',
  sent: 'sent the message',
};

function describeSelection({ frames, action, relation }: CodeExcerpt): string {
  if (frames.length > 0) return 'Code that threw';
  if (relation === 'changed') return 'Recently changed code';
  if (relation === 'refuser') return 'Code that kept refusing';
  if (action !== undefined) return `Code that ${ACTIONS[action] ?? action}`;
  if (relation === 'resumed') return 'Code before the await';
  return relation === 'sender' ? 'Code that sent a message' : 'Code that ran';
}

/** Says why the code is shown, and which event it was handling. */
export function headingLines(excerpt: CodeExcerpt, { width }: TerminalStyle): string[] {
  const { node, at, event = `${node} wakes up` } = excerpt;
  const lead = `${describeSelection(excerpt)} at ${formatMs(at)}`;
  const room = width - `  ${lead} ():`.length;
  const shown = room < MIN_EVENT_LENGTH ? event : truncateLine(event, room);
  return fitText(`${lead} (${shown}):`, width, '  ');
}

import type { Plain } from '../env.ts';
import { canonical } from '../data/canonical.ts';
import { isFields } from '../data/fields.ts';
import type { TimelineEvent } from './history.ts';
import type { Cells, DropReason, EventOf, TraceEvent } from '../world/trace.ts';

export type DescribeMessage = (message: Plain) => string;

/** A lab's formatters and display options for the events in a timeline. */
export type TimelineLabels = {
  /** Show the program's printed output in full instead of truncating it. */
  readonly showsWholeTexts?: boolean;
  /** Never wrap or truncate a print or a row of a list, so that `grep` finds all of it. */
  readonly keepsLinesWhole?: boolean;
  /** Hide messages that repeat an earlier one, unless a time range was requested. */
  readonly foldsRepeats?: boolean;
  /** Draw a broadcast as one row, except for messages that also appear in later rows. */
  readonly foldsBroadcasts?: boolean;
  readonly describe?: DescribeMessage;
  /** Returns why a reply rejects its request, such as `not-leader`, or undefined otherwise. */
  readonly describeRefusal?: (reply: Plain) => string | undefined;
  readonly describeCall?: (method: string, args: readonly Plain[]) => string;
  readonly describeAnswer?: (method: string, value: Plain) => string;
  readonly describeSave?: (before: Cells | undefined, cells: Cells) => string;
  /** Formats a *probe* (an event emitted by the course's code). Return undefined to hide it. */
  readonly describeProbe?: (name: string, data: Plain) => string | undefined;
};

/** Longer strings are truncated and shown with their length. */
const MAX_STRING = 32;

function shortenText(text: string): string {
  if (text.length > MAX_STRING) {
    return `${JSON.stringify(text.slice(0, MAX_STRING - 8))}… (${text.length} characters)`;
  }
  const isBareWord =
    /^[A-Za-z][\w.:@/#-]*$/.test(text) && !['true', 'false', 'null'].includes(text);
  return isBareWord ? text : JSON.stringify(text);
}

/** Formats plain data compactly, as in `{account: alice, amount: 10}`, down to `depth` levels. */
export function shorten(value: Plain, depth = 2): string {
  if (typeof value === 'string') return shortenText(value);
  if (Array.isArray(value)) {
    const items = value as readonly Plain[];
    if (items.length > 4 || (depth === 0 && items.length > 0))
      return `[${items.length} item${items.length === 1 ? '' : 's'}]`;
    return `[${items.map((item) => shorten(item, depth - 1)).join(', ')}]`;
  }
  if (!isFields(value)) return String(value);
  const fields = Object.entries(value);
  if (depth === 0 && fields.length > 0) return '{…}';
  return `{${fields.map(([key, field]) => `${key}: ${shorten(field, depth - 1)}`).join(', ')}}`;
}

/** The default message formatter: the `kind` and `method`, then the other fields abbreviated. */
export function describeMessage(message: Plain): string {
  if (!isFields(message)) return shorten(message);
  // Omit the call and delivery IDs of RPC messages, which mean little to a reader.
  const { kind, method, ...rest } = message;
  if (typeof method === 'string') {
    if (kind === 'rpc') return `${method} ${shorten(message.args ?? null)}`;
    if (kind === 'rpc-reply') return `${method} reply ${shorten(message.reply ?? null)}`;
  }
  const words = [kind, method].filter((word) => typeof word === 'string');
  if (Object.keys(rest).length > 0 || words.length === 0) words.push(shorten(rest));
  return words.join(' ');
}

const isSameValue = (a: Plain, b: Plain): boolean => a === b || canonical(a) === canonical(b);

/** Descriptions of a save's changes. Those to single values are shown before those to arrays. */
type Changes = readonly [values: string[], arrays: string[]];

/** Number lists up to this length are shown in full, which covers a five-node version vector. */
const MAX_NUMBERS = 5;

const isShortNumberList = (value: Plain): value is readonly number[] =>
  Array.isArray(value) &&
  value.length <= MAX_NUMBERS &&
  value.every((item) => typeof item === 'number');

/** Adds descriptions of the changes under `path` to `changes`. */
function collectChanges(
  path: string,
  before: Plain | undefined,
  after: Plain,
  changes: Changes,
): void {
  const name = path === '' ? '' : `${path} `;
  if (before !== undefined && isSameValue(before, after)) return;
  if (isFields(after) && (before === undefined || isFields(before))) {
    const pathTo = (key: string): string => (path === '' ? key : `${path}.${key}`);
    for (const [key, field] of Object.entries(after))
      collectChanges(pathTo(key), before?.[key], field, changes);
    for (const key of Object.keys(before ?? {}))
      // List deletions first, since they are easy to miss and long rows are truncated.
      if (!(key in after)) changes[0].unshift(`${pathTo(key)} gone`);
  } else if (Array.isArray(after) && (before === undefined || Array.isArray(before))) {
    const [old, items] = [(before ?? []) as readonly Plain[], after as readonly Plain[]];
    const growth = items.length - old.length;
    const isAppend = growth > 0 && old.every((item, i) => isSameValue(item, items[i] as Plain));
    // Print number lists in full, because `+2` would look like a value rather than a count.
    if (items.length > 0 && isShortNumberList(items) && isShortNumberList(old)) {
      const prefix = before === undefined ? '' : `[${old.join(', ')}]→`;
      changes[0].push(`${name}${prefix}[${items.join(', ')}]`);
    } else if (isAppend) changes[1].push(`${name}+${growth}`);
    else if (growth === 0 && items.length > 0) collectItemChanges(path, old, items, changes);
    else if (growth !== 0) changes[1].push(`${name}${old.length}→${items.length} items`);
  } else {
    const prefix = before === undefined ? '' : `${shorten(before)}→`;
    changes[0].push(`${name}${prefix}${shorten(after)}`);
  }
}

/** For an array of unchanged length, describes the one changed item or counts the changes. */
function collectItemChanges(
  path: string,
  before: readonly Plain[],
  after: readonly Plain[],
  changes: Changes,
): void {
  const changed = [...after.entries()].filter(([i, item]) => !isSameValue(before[i] ?? null, item));
  if (changed.length > 1) changes[1].push(`${path} ${changed.length} items replaced`.trimStart());
  else for (const [i, item] of changed) collectChanges(`${path}[${i}]`, before[i], item, changes);
}

/** The approximate number of characters that fit in a diagram row. */
const MAX_ROW_CHARS = 150;

/** Sorts strings by length, and truncates all but the longest so that they share a row fairly. */
function fitInRow(texts: readonly string[]): readonly string[] {
  let room = MAX_ROW_CHARS;
  return texts
    .toSorted((a, b) => a.length - b.length)
    .map((text, i) => {
      const share = Math.floor(room / (texts.length - i));
      room -= Math.min(share, text.length);
      const fits = text.length <= share || i === texts.length - 1;
      return fits ? text : `${text.slice(0, share - 1).replace(/[…,\s]+$/, '')}…`;
    });
}

/** Summarizes a save by *cell* (disk key), as in `bank: receipts 1→2, balances.alice 10→20`. */
export function describeChanges(before: Cells | undefined, after: Cells): string {
  const summaries = Object.entries(after).map(([cell, value]) => {
    if (!before) return cell;
    const oldValue = before[cell];
    if (value === null) return `${cell} ${oldValue === undefined ? '(unchanged)' : 'dropped'}`;
    const changes: Changes = [[], []];
    collectChanges('', oldValue ?? undefined, value, changes);
    const summary = changes.flat().join(', ');
    if (summary === '') return `${cell} ${oldValue === undefined ? 'empty' : '(unchanged)'}`;
    return `${cell}${isFields(value) ? ':' : ''} ${summary}`;
  });
  return fitInRow(summaries).join(Object.values(after).some(isFields) ? '; ' : ', ');
}

const REASONS: { readonly [why in DropReason]: string } = {
  loss: 'lost',
  cut: 'cut',
  blocked: 'lost',
  'queue-full': 'lost: queue full',
  'no-such-node': 'lost: no such node',
  'node-down': 'lost: node down',
  disconnected: 'lost: disconnected',
  'no-receiver': 'lost: no receiver',
};

/** Formats the node or link that an event belongs to. */
export function describeActor(event: TraceEvent): string {
  switch (event.type) {
    case 'send':
      return `${event.node} → ${event.to}`;
    case 'deliver':
      return `${event.node} ← ${event.from}`;
    case 'drop':
    case 'hold':
    case 'release':
    case 'tamper':
      return `${event.from} → ${event.to}`;
    case 'fault':
      return 'fault';
    case 'calm':
    case 'note':
      return '—';
    default:
      return event.node;
  }
}

const formatCall = (method: string, args: readonly Plain[]): string =>
  `${method}(${args.map((arg) => shorten(arg)).join(', ')})`;

const formatCellNames = (cells: Cells): string => Object.keys(cells).join(', ');

const formatAnswer = (_method: string, value: Plain): string => shorten(value);

/** Describes an event. `before` is the previous disk contents, used to show what a save changes. */
export function describeAction(event: TraceEvent, labels: TimelineLabels, before?: Cells): string {
  const {
    describe = describeMessage,
    describeCall = formatCall,
    describeAnswer = formatAnswer,
  } = labels;
  const { describeSave = describeChanges } = labels;
  switch (event.type) {
    case 'start':
      return event.life === 1 ? 'starts' : 'restarts';
    case 'crash':
      return 'crash';
    case 'pause':
      return 'paused';
    case 'resume':
      return 'resumes';
    case 'send':
      return `${event.forged ? 'scripted, ' : ''}${describe(event.message)}`;
    case 'drop':
      return REASONS[event.why];
    case 'hold':
      return 'held';
    case 'release':
      return 'released';
    case 'tamper':
      return `altered: ${describe(event.message)}`;
    case 'deliver':
      return `${event.late ? 'too late, ' : ''}${describe(event.message)}`;
    case 'save':
      return `saving ${describeSave(before, event.cells)}`;
    case 'durable':
      return `saved ${describeSave(before, event.cells)}`;
    case 'torn':
      return `save torn: ${event.kept ? 'all' : 'nothing'} of ${formatCellNames(event.cells)} kept`;
    case 'invoke':
      return `call #${event.call}: ${describeCall(event.method, event.args)}`;
    case 'return': {
      const answer = describeAnswer(event.method, event.value);
      return `returns #${event.call}: ${event.isVoid && answer === 'null' ? 'undefined' : answer}`;
    }
    default:
      return describeTextEvent(event, labels);
  }
}

type TextEvent = EventOf<'probe' | 'say' | 'fault' | 'calm' | 'note' | 'bug' | 'violation'>;

/** Formats the details of an `env.trace`. Those that weren't plain data are already text. */
export const formatDetails = (details: Plain): string =>
  typeof details === 'string' ? details : JSON.stringify(details);

function describeTextEvent(event: TextEvent, labels: TimelineLabels): string {
  const { describeProbe, showsWholeTexts } = labels;
  const format = showsWholeTexts ? formatDetails : shorten;
  switch (event.type) {
    case 'probe':
      return describeProbe?.(event.name, event.data) ?? `${event.name} ${shorten(event.data)}`;
    case 'say':
      return `“${event.text}”${event.details === undefined ? '' : ` ${format(event.details)}`}`;
    case 'fault':
      return `${event.phase === 'begin' ? 'begins' : 'over'}: ${event.text}`;
    case 'calm':
      return 'calm: the rules now expect progress, even if a fault continues';
    case 'note':
      return event.text;
    case 'bug':
      return `bug in ${event.where}: ${event.error.name}: ${event.error.message}`;
    case 'violation':
      return `breaks ${event.rule}${event.text && `: ${event.text}`}`;
  }
}

/** Returns a filter that hides the probes for which the lab has no label. */
export const isShown =
  ({ describeProbe }: TimelineLabels) =>
  (event: TraceEvent): boolean =>
    event.type !== 'probe' || describeProbe?.(event.name, event.data) !== undefined;

/** Formats an event as one line without a timestamp: `c1 → bank: request deposit {…}`. */
export function describeEvent(event: TraceEvent, labels: TimelineLabels = {}): string {
  return `${describeActor(event)}: ${describeAction(event, labels)}`;
}

/** Describes an event with its context, such as whether a message was dropped or duplicated. */
export function describeTimelineEvent(entry: TimelineEvent, labels: TimelineLabels): string {
  const { event, outcomes, isRepeated, cellsBefore } = entry;
  const action = describeAction(event, labels, cellsBefore);
  const text = entry.isCopy ? `network's copy, ${action.replace(/^scripted, /, '')}` : action;
  if (event.type === 'deliver' && isRepeated) return `again, ${text}`;
  if (event.type !== 'send') return text;
  const altered = outcomes.find((outcome) => outcome.type === 'tamper');
  const dropped = outcomes.find((outcome) => outcome.type === 'drop');
  const copy = entry.isCopyHeld || dropped ? 'a copy ' : '';
  const held = outcomes.some((outcome) => outcome.type === 'hold') ? `${copy}held, ` : '';
  const outcomePrefix = `${held}${dropped ? `${describeAction(dropped, labels)}, ` : ''}`;
  return `${outcomePrefix}${text}${altered ? `, ${describeAction(altered, labels)}` : ''}`;
}

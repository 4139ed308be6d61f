import type { Plain } from '../env.ts';
import { canonical } from '../data/canonical.ts';
import { isFields } from '../data/fields.ts';
import type { TimelineEvent } from './history.ts';
import type { Cells, DropReason, EventOf, TraceEvent } from '../world/trace.ts';

/** A lab's own short label for a message. */
export type DescribeMessage = (message: Plain) => string;

/** A lab's own labels: of messages, of calls to what its `start` returned, and of their answers. */
export type TimelineLabels = {
  /** What a program has printed is not cut, however many lines it takes. */
  readonly showsWholeTexts?: boolean;
  /** A message that repeats an earlier one is left out, unless a span of time is asked for. */
  readonly foldsRepeats?: boolean;
  /** In a diagram, the copies of a message share a row, unless they have rows further down. */
  readonly foldsBroadcasts?: boolean;
  readonly describe?: DescribeMessage;
  /** Why a reply turns its request down, such as `not-leader`. Undefined for any other message. */
  readonly describeRefusal?: (reply: Plain) => string | undefined;
  readonly describeCall?: (method: string, args: readonly Plain[]) => string;
  readonly describeAnswer?: (method: string, value: Plain) => string;
  readonly describeSave?: (before: Cells | undefined, cells: Cells) => string;
  /** What given code tells the monitors; undefined: a reader does not care. */
  readonly describeProbe?: (name: string, data: Plain) => string | undefined;
};

/** Strings longer than this are cut; what is said of them is their length. */
const MAX_STRING = 32;

function shortenText(text: string): string {
  if (text.length > MAX_STRING) {
    return `${JSON.stringify(text.slice(0, MAX_STRING - 8))}… (${text.length} characters)`;
  }
  const bare = /^[A-Za-z][\w.:@/#-]*$/.test(text) && !['true', 'false', 'null'].includes(text);
  return bare ? text : JSON.stringify(text);
}

/** Plain data in few words: `{account: alice, amount: 10}`. What is nested deeper is left out. */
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

/** The message's own kind and method, and the rest of it in short. */
export function describeMessage(message: Plain): string {
  if (!isFields(message)) return shorten(message);
  // The calls of rpc.ts: their numbers say little to a reader.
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

/** Changes of single values, and of arrays. */
type FoundChanges = readonly [string[], string[]];

/** So many numbers of a list are shown: a version vector of five nodes is whole. */
const MAX_NUMBERS = 5;

const isShortNumberList = (value: Plain): value is readonly number[] =>
  Array.isArray(value) &&
  value.length <= MAX_NUMBERS &&
  value.every((item) => typeof item === 'number');

/** Says what changed below one path. Values come first: most arrays say only how they grew. */
function collectChanges(
  path: string,
  before: Plain | undefined,
  after: Plain,
  found: FoundChanges,
): void {
  const name = path === '' ? '' : `${path} `;
  if (before !== undefined && isSameValue(before, after)) return;
  if (isFields(after) && (before === undefined || isFields(before))) {
    const below = (key: string): string => (path === '' ? key : `${path}.${key}`);
    for (const [key, field] of Object.entries(after))
      collectChanges(below(key), before?.[key], field, found);
    for (const key of Object.keys(before ?? {}))
      // First: what is not there any more is what a reader would miss, and a long row is cut.
      if (!(key in after)) found[0].unshift(`${below(key)} gone`);
  } else if (Array.isArray(after) && (before === undefined || Array.isArray(before))) {
    const [old, now] = [(before ?? []) as readonly Plain[], after as readonly Plain[]];
    const more = now.length - old.length;
    const grown = more > 0 && old.every((item, i) => isSameValue(item, now[i] as Plain));
    // Of a list of numbers, `+2` would read as a number.
    if (now.length > 0 && isShortNumberList(now) && isShortNumberList(old)) {
      const was = before === undefined ? '' : `[${old.join(', ')}]→`;
      found[0].push(`${name}${was}[${now.join(', ')}]`);
    } else if (grown) found[1].push(`${name}+${more}`);
    else if (more === 0 && now.length > 0) collectItemChanges(path, old, now, found);
    else if (more !== 0) found[1].push(`${name}${old.length}→${now.length} items`);
  } else {
    const was = before === undefined ? '' : `${shorten(before)}→`;
    found[0].push(`${name}${was}${shorten(after)}`);
  }
}

/** Of a list that keeps its length: the one item that changed, or how many did. */
function collectItemChanges(
  path: string,
  before: readonly Plain[],
  after: readonly Plain[],
  found: FoundChanges,
): void {
  const changed = [...after.entries()].filter(([i, now]) => !isSameValue(before[i] ?? null, now));
  if (changed.length > 1) found[1].push(`${path} ${changed.length} items replaced`.trimStart());
  else for (const [i, now] of changed) collectChanges(`${path}[${i}]`, before[i], now, found);
}

/** A row of a diagram has room for about so many characters. */
const MAX_ROW_CHARS = 150;

/** A row that is too long is cut at its end: what is short comes first, and none takes it all. */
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

/** What a save changes, in one line: `books: receipts 1→2, balances.alice 10→20`. */
export function describeChanges(before: Cells | undefined, after: Cells): string {
  const cells = Object.entries(after).map(([cell, value]) => {
    if (!before) return cell;
    const old = before[cell];
    if (value === null) return `${cell} ${old === undefined ? 'as it was' : 'dropped'}`;
    const found: FoundChanges = [[], []];
    collectChanges('', old ?? undefined, value, found);
    const changes = found.flat().join(', ');
    if (changes === '') return `${cell} ${old === undefined ? 'empty' : 'as it was'}`;
    return `${cell}${isFields(value) ? ':' : ''} ${changes}`;
  });
  return fitInRow(cells).join(Object.values(after).some(isFields) ? '; ' : ', ');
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

/** The node that an event is about. */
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

/**
 * What happened in an event. `before`: the cells on
 * the disk, so that a save can say what it changes.
 */
export function describeAction(event: TraceEvent, labels: TimelineLabels, before?: Cells): string {
  const {
    describe = describeMessage,
    describeCall = formatCall,
    describeAnswer = formatAnswer,
  } = labels;
  const { describeSave = describeChanges } = labels;
  switch (event.type) {
    case 'start':
      return event.life === 1 ? 'starts' : `life ${event.life}`;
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
      return `asked #${event.call}: ${describeCall(event.method, event.args)}`;
    case 'return':
      return `answers #${event.call}: ${describeAnswer(event.method, event.value)}`;
    default:
      return describeTextEvent(event, labels);
  }
}

type TextEvent = EventOf<'probe' | 'say' | 'fault' | 'calm' | 'note' | 'bug' | 'violation'>;

function describeTextEvent(event: TextEvent, labels: TimelineLabels): string {
  const { describeProbe, showsWholeTexts } = labels;
  const format = showsWholeTexts ? JSON.stringify : shorten;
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

/** Whether an event is shown: a probe is, if the lab has words for it. */
export const isShown =
  ({ describeProbe }: TimelineLabels) =>
  (event: TraceEvent): boolean =>
    event.type !== 'probe' || describeProbe?.(event.name, event.data) !== undefined;

/** One event in one line, without its time: `c1 → bank: request deposit {…}`. */
export function describeEvent(event: TraceEvent, labels: TimelineLabels = {}): string {
  return `${describeActor(event)}: ${describeAction(event, labels)}`;
}

/** What happened in a moment, with what is known of the past and of the fate of what was sent. */
export function describeTimelineEvent(moment: TimelineEvent, labels: TimelineLabels): string {
  const { event, fates, isRepeated, cellsBefore } = moment;
  const action = describeAction(event, labels, cellsBefore);
  const what = moment.isCopy ? `network's copy, ${action.replace(/^scripted, /, '')}` : action;
  if (event.type === 'deliver' && isRepeated) return `again, ${what}`;
  if (event.type !== 'send') return what;
  const altered = fates.find((fate) => fate.type === 'tamper');
  const dropped = fates.find((fate) => fate.type === 'drop');
  const copy = moment.isCopyHeld || dropped ? 'a copy ' : '';
  const held = fates.some((fate) => fate.type === 'hold') ? `${copy}held, ` : '';
  const words = `${held}${dropped ? `${describeAction(dropped, labels)}, ` : ''}`;
  return `${words}${what}${altered ? `, ${describeAction(altered, labels)}` : ''}`;
}

/**
 * Parses Jepsen, Knossos, Maelstrom and Porcupine histories, which record calls and responses as
 * separate events.
 */
import { compareNumber } from 'lossless-json';
import { readEdnMaps, readKeyword, type Edn, type EdnMap } from './edn.ts';
import {
  HistoryError,
  readNumber,
  type RecordedHistory,
  type RecordedOperation,
  type Value,
} from './recorded-history.ts';
import { findPossibleKeyField, OTHER_OUTCOME } from './unsupported-fields.ts';

const OPS: Readonly<Record<string, RecordedOperation['op']>> = {
  read: 'get',
  get: 'get',
  write: 'put',
  put: 'put',
  append: 'append',
  cas: 'cas',
};
const TYPES = ['invoke', 'ok', 'fail', 'info'];

type HistoryEvent = EdnMap & {
  readonly position: number;
  readonly client: string;
  readonly type: string;
  readonly f: string;
};
type Call = { readonly invoke: HistoryEvent; end?: HistoryEvent };

const refuse = ({ line }: EdnMap, what: string): HistoryError =>
  new HistoryError(`line ${line} ${what}`);

function readField(event: EdnMap, name: string): Edn {
  const value = event.fields.get(name);
  if (value === undefined) throw refuse(event, `has no :${name}`);
  return value;
}

const isPair = (value: Edn | undefined): value is readonly [Edn, Edn] =>
  Array.isArray(value) && value.length === 2;

/** Formats a value canonically. Sets and maps are sorted, so equal values give equal strings. */
function formatEdn(value: Edn): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return JSON.stringify(value);
  if ('number' in value) return readNumber(value.number).text;
  if ('key' in value) return `:${value.key}`;
  if ('set' in value) return `#{${value.set.map(formatEdn).toSorted().join(' ')}}`;
  if (Array.isArray(value)) return `[${value.map(formatEdn).join(' ')}]`;
  if (!('map' in value)) return `#${JSON.stringify(value)}`;
  const { map } = value as Extract<Edn, { readonly map: readonly unknown[] }>;
  return `{${map
    .map((entry) => entry.map(formatEdn).join(' '))
    .toSorted()
    .join(', ')}}`;
}

function readValue(value: Edn): Value {
  if (value === null) return null;
  if (typeof value === 'string') return { text: value, kind: 'text' };
  const isNumber = typeof value === 'object' && 'number' in value;
  return { text: formatEdn(value), kind: isNumber ? 'number' : 'other' };
}

function findNumber({ fields }: EdnMap, name: string): string | undefined {
  const value = fields.get(name);
  return typeof value === 'object' && value !== null && 'number' in value
    ? value.number
    : undefined;
}

/** Parses an event. Skips the nemesis, which injects faults and isn't a client. */
function readEvent(map: EdnMap, position: number): HistoryEvent[] {
  const process = readField(map, 'process');
  if (readKeyword(process) === 'nemesis') return [];
  const [type = '', f = ''] = ['type', 'f'].map((name) => readKeyword(readField(map, name)));
  if (!TYPES.includes(type)) throw refuse(map, `needs one of :${TYPES.join(', :')} as its :type`);
  if (!Object.hasOwn(OPS, f)) {
    const known = `:${Object.keys(OPS).join(', :')}`;
    throw refuse(
      map,
      `has :f ${formatEdn(readField(map, 'f'))}. The checker supports only ${known}`,
    );
  }
  return [{ ...map, position, client: `process ${formatEdn(process)}`, type, f }];
}

function pairEvents(events: readonly HistoryEvent[]): Call[] {
  const calls: Call[] = [];
  const open = new Map<string, Call>();
  for (const event of events) {
    const call = open.get(event.client);
    if (event.type === 'invoke') {
      if (call)
        throw refuse(
          event,
          `invokes ${event.client}, whose call on line ${call.invoke.line} is still pending`,
        );
      calls.push({ invoke: event });
      open.set(event.client, calls.at(-1) as Call);
    } else {
      if (call?.invoke.f !== event.f)
        throw refuse(event, `completes a :${event.f} that ${event.client} has not invoked`);
      call.end = event;
      open.delete(event.client);
    }
  }
  return calls;
}

/** Detects the [key value] pairs of `jepsen.independent`: [k nil] in a read, [k [a b]] in a cas. */
function hasKeyInValue({ invoke: { f, fields } }: Call): boolean {
  const value = fields.get('value');
  if (fields.has('key') || !isPair(value)) return false;
  return OPS[f] === 'get'
    ? value[1] === null
    : f === 'cas' && isPair(value[1]) && !Array.isArray(value[0]);
}

type KeyPlace = 'field' | 'value' | 'none';

function readKeyAndValue(event: HistoryEvent, keys: KeyPlace): readonly [Edn, Edn] {
  const isReadInvocation = event.type === 'invoke' && OPS[event.f] === 'get' && keys !== 'value';
  const value = isReadInvocation ? null : readField(event, 'value');
  if (keys !== 'value') return [keys === 'field' ? readField(event, 'key') : null, value];
  if (!isPair(value)) throw refuse(event, 'needs [key value] as its :value, as other lines have');
  return value;
}

/**
 * Returns an :ok event's value, after checking that it matches the :invoke event. For a read, only
 * the key has to match.
 */
function readAnswer({ invoke, end }: Required<Call>, keys: KeyPlace): Edn {
  const isRead = OPS[invoke.f] === 'get';
  if (!isRead && (end.fields.get('value') ?? null) === null) return null;
  const [asked, told] = [readKeyAndValue(invoke, keys), readKeyAndValue(end, keys)];
  if (formatEdn(isRead ? asked[0] : asked) !== formatEdn(isRead ? told[0] : told))
    throw refuse(end, `has a different key or value from its :invoke on line ${invoke.line}`);
  return told[1];
}

/**
 * Converts a call to an operation. If the call ends in :info or never ends, its outcome is unknown:
 * it may take effect at any later time, or not at all.
 */
function readCall({ invoke, end }: Call, keys: KeyPlace): RecordedOperation {
  const [key, input] = readKeyAndValue(invoke, keys);
  const ok = end?.type === 'ok' ? end : undefined;
  const answer = ok ? readAnswer({ invoke, end: ok }, keys) : null;
  const [called, returned] = [findNumber(invoke, 'time'), ok ? findNumber(ok, 'time') : null];
  const facts = {
    place: (ok ?? invoke).line,
    client: invoke.client,
    key: readValue(key),
    call: String(invoke.position),
    return: ok ? String(ok.position) : null,
    ...(called && returned !== undefined && { times: { call: called, return: returned } }),
  };
  const op = OPS[invoke.f];
  if (op === 'get' || op === 'put')
    return { op, value: readValue(op === 'get' ? answer : input), ...facts };
  if (op === 'append') {
    if (typeof input !== 'string') throw refuse(invoke, 'appends a value that is not a string');
    return { op, value: { text: input, kind: 'text' }, ...facts };
  }
  if (!isPair(input)) throw refuse(invoke, 'is a :cas, which needs [expected new]');
  const [expected, value] = [readValue(input[0]), readValue(input[1])];
  return { op: 'cas', expected, value, succeeded: ok && true, ...facts };
}

const READ_FIELDS = new Set(['process', 'type', 'f', 'value', 'key', 'time', 'index']);

const listUnread = (event: EdnMap | undefined): [string, Edn][] =>
  [...(event?.fields ?? [])].filter(([name]) => !READ_FIELDS.has(name));

/** Rejects unsupported fields that could affect the verdict. */
function assertFields(calls: readonly Call[], keys: KeyPlace): void {
  const asked = calls.map(
    ({ invoke }) => new Map(listUnread(invoke).map(([name, one]) => [name, formatEdn(one)])),
  );
  const unread = findPossibleKeyField(asked, keys !== 'none');
  const first = unread && calls[unread.index];
  if (first)
    throw refuse(
      first.invoke,
      `has the unsupported field :${unread.field}. If it distinguishes keys, move it into ` +
        ':key; otherwise remove it',
    );
  for (const { end } of calls) {
    if (end?.type !== 'ok') continue;
    // Some tests report a "not found" error for a read that returns nil.
    const isEmptyRead = OPS[end.f] === 'get' && end.fields.get('value') === null;
    const [name] =
      listUnread(end).find(([field, value]) => {
        if (!OTHER_OUTCOME.test(field) || value === null) return false;
        if (/^(ok|succe|status|outcome)/i.test(field))
          return !/^(true|[:"](ok|success)"?|20\d)$/i.test(formatEdn(value));
        return value !== false && !(isEmptyRead && /not.?(found|exist)/i.test(formatEdn(value)));
      }) ?? [];
    if (name !== undefined)
      throw refuse(
        end,
        `is :ok, but has the unsupported field :${name}. Use :type for the outcome`,
      );
  }
}

/** Finds the first event at which the given numeric field decreases. */
const findDecrease = (events: readonly EdnMap[], name: string): EdnMap | undefined =>
  events.find((event, i) => {
    const [before, now] = [findNumber(events[i - 1] ?? event, name), findNumber(event, name)];
    return before !== undefined && now !== undefined && compareNumber(now, before) < 0;
  });

/**
 * Matches an event such as `3 :invoke :cas [1 4]` in `history.txt` or a log. In a log, the logger's
 * name comes first, followed by a colon (`jepsen.log`), a dash (old logs) or just a space
 * (console).
 */
const LOG_LINE =
  /^(?:.*?\sjepsen\.\w+(?::| -)? )?\s*(\d+)\s+(:(?:invoke|ok|fail|info))\s+(:\S+)\s+(.*)/;

/**
 * `LIKE_EVENT` matches log lines that resemble an event. If such a line can't be parsed, we report
 * an error instead of skipping it as unrelated log output.
 */
const [A_TYPE, AN_OP] = [TYPES, Object.keys(OPS)].map((words) => `:?(?:${words.join('|')})`);
const LIKE_EVENT = new RegExp(
  String.raw`(?:^|[\s,])${A_TYPE}[\s,]+(?=:)${AN_OP}(?![\w-])|` +
    String.raw`^\s*\d+[\s,]+(?::|${A_TYPE}\s+${AN_OP}\b)`,
  'i',
);

function readLog(text: string): EdnMap[] {
  return text.split('\n').flatMap((line, i) => {
    const [, process, type, f, rest = ''] = LOG_LINE.exec(line) ?? [];
    const place = { line: i + 1, fields: new Map() };
    if (process === undefined && LIKE_EVENT.test(line) && !line.includes('nemesis'))
      throw refuse(place, `looks like an event, but isn't in the form "3 :invoke :write 1"`);
    if (process === undefined) return [];
    if (type === ':invoke' && rest.trim().includes('\t'))
      throw refuse(place, 'has more than one value');
    // Drop any error message after the value. The values of :fail and :info events are unused.
    const value = type === ':fail' || type === ':info' ? 'nil' : rest.split('\t')[0];
    return readEdnMaps(`{:process ${process} :type ${type} :f ${f} :value ${value}}`, i + 1);
  });
}

/** @throws HistoryError */
export function readJepsenHistory(text: string): RecordedHistory {
  const isEdn = /^[;#{[(]/.test(text.trimStart());
  const events = (isEdn ? readEdnMaps(text) : readLog(text)).flatMap(readEvent);
  if (events.length === 0)
    throw new HistoryError(
      "no operations found. Expected the course's JSON format, Jepsen EDN or a Jepsen log",
    );
  const early = findDecrease(events, 'index');
  if (early) throw refuse(early, 'is out of :index order');
  const calls = pairEvents(events);
  const hasKeyField = events.some(({ fields }) => fields.has('key'));
  const keys = hasKeyField ? 'field' : calls.some(hasKeyInValue) ? 'value' : 'none';
  assertFields(calls, keys);
  // In Jepsen, :fail means that the operation didn't take effect.
  const operations = calls.flatMap((one) => (one.end?.type === 'fail' ? [] : readCall(one, keys)));
  // Porcupine's key-value histories use :get, and never return nil from it.
  const isKv =
    events.some(({ f }) => f === 'get') &&
    !operations.some((one) => one.op === 'get' && one.return !== null && one.value === null);
  return {
    format: 'jepsen',
    model: isKv ? 'kv' : 'register',
    operations,
    hasOtherTimeOrder:
      operations.every(({ times }) => times) && findDecrease(events, 'time') !== undefined,
  };
}

/** Parses the course's own JSON history format. */
import { compareNumber, LosslessNumber, parse } from 'lossless-json';
import * as z from 'zod';
import {
  HistoryError,
  MODELS,
  readNumber,
  type RecordedHistory,
  type RecordedOperation,
  type Value,
} from './recorded-history.ts';
import { findPossibleKeyField, isNamedLikeKey, OTHER_OUTCOME } from './unsupported-fields.ts';

/** Builds a zod error message that distinguishes a missing value from one of the wrong type. */
const expecting = (what: string) => ({
  error: ({ input }: { readonly input?: unknown }) =>
    input === undefined ? `${what} is missing` : `expected ${what}`,
});

const number = z.instanceof(LosslessNumber, expecting('a number'));
const name = z.union([z.string(), number], expecting('a string or a number'));
const value = z.union([name, z.null()], expecting('a string, a number or null'));
const common = {
  client: name,
  key: name.optional(),
  call: number,
  return: z.union([number, z.null()], expecting('a number (or null for an unknown outcome)')),
};
const operation = z.discriminatedUnion('op', [
  z.looseObject({ ...common, op: z.literal('get'), output: value.optional() }),
  z.looseObject({ ...common, op: z.literal('put'), input: value }),
  z.looseObject({ ...common, op: z.literal('append'), input: z.string(expecting('a string')) }),
  z.looseObject({
    ...common,
    op: z.literal('cas'),
    /** The expected value and the new value. */
    input: z.tuple([value, value], expecting('[expected, new]')),
    output: z.boolean(expecting('true, false or null')).nullish(),
  }),
]);
const historyFile = z.looseObject(
  {
    name: z.string().optional(),
    model: z.enum(MODELS).optional(),
    expected: z.boolean().optional(),
    ops: z.array(operation, expecting('a list of operations')),
  },
  expecting('an object with the field "ops"'),
);
type Operation = z.infer<typeof operation>;

const READ_FIELDS = new Set([...Object.keys(common), 'op', 'input', 'output']);

const listUnread = (one: Operation): Map<string, string> =>
  new Map(
    Object.keys(one).flatMap((field) =>
      READ_FIELDS.has(field) ? [] : [[field, JSON.stringify(one[field])]],
    ),
  );

function findProblem(one: Operation, hasKeys: boolean): string | undefined {
  const fields = Object.keys(one);
  const otherKey = one.key === undefined && fields.find(isNamedLikeKey);
  if (otherKey) return `has "${otherKey}", but no "key": rename the field to "key"`;
  if (hasKeys && one.key === undefined) return 'has no "key", but other operations have one';
  if (one.return === null) return undefined;
  if (compareNumber(one.return.value, one.call.value) < 0) return 'returned before it was called';
  const isRead = one.op === 'get' || one.op === 'cas';
  if (isRead && one.output === undefined)
    return `is a ${one.op} that has returned, but has no "output"`;
  const outcome = fields.find((field) => OTHER_OUTCOME.test(field));
  if (outcome === undefined && (isRead || one.output !== false)) return undefined;
  return (
    `has the unsupported field "${outcome ?? 'output'}". Omit failed operations, and use ` +
    '"return": null for an unknown outcome'
  );
}

function readValue(raw: string | LosslessNumber | null = null): Value {
  if (raw === null) return null;
  return typeof raw === 'string' ? { text: raw, kind: 'text' } : readNumber(raw.value);
}

function readOperation(one: Operation, index: number): RecordedOperation {
  const facts = {
    place: index,
    client: typeof one.client === 'string' ? one.client : `client ${one.client.value}`,
    key: readValue(one.key),
    call: one.call.value,
    return: one.return?.value ?? null,
  };
  switch (one.op) {
    case 'get':
      return { op: 'get', value: readValue(one.output), ...facts };
    case 'put':
      return { op: 'put', value: readValue(one.input), ...facts };
    case 'append':
      return { op: 'append', value: { text: one.input, kind: 'text' }, ...facts };
    case 'cas': {
      const [expected, wanted] = [readValue(one.input[0]), readValue(one.input[1])];
      return { op: 'cas', expected, value: wanted, succeeded: one.output ?? undefined, ...facts };
    }
  }
}

function parseJson(text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    const { message } = error as Error;
    const findLine = (_: string, position: string): string =>
      `on line ${text.slice(0, Number(position)).split('\n').length}`;
    throw new HistoryError(`it is not JSON: ${message.replace(/at position (\d+)/, findLine)}`);
  }
}

/** @throws HistoryError */
export function readJsonHistory(text: string): RecordedHistory {
  const { success, data, error } = historyFile.safeParse(parseJson(text));
  if (!success) {
    const [issue] = error.issues;
    throw new HistoryError(`at ${issue?.path.join('.') || 'the top level'}, ${issue?.message}`);
  }
  const initial = Object.keys(data).find((field) => /^init/i.test(field));
  if (initial) throw new HistoryError(`"${initial}" is not supported. Use --initial VALUE instead`);
  const hasKeys = data.ops.some(({ key }) => key !== undefined);
  for (const [index, one] of data.ops.entries()) {
    const problem = findProblem(one, hasKeys);
    if (problem) throw new HistoryError(`operation ${index} ${problem}`);
  }
  const unread = findPossibleKeyField(data.ops.map(listUnread), hasKeys);
  if (unread)
    throw new HistoryError(
      `operation ${unread.index} has the unsupported field "${unread.field}". If it ` +
        'distinguishes keys, move it into "key"; otherwise remove it',
    );
  return {
    format: 'json',
    name: data.name,
    model: data.model,
    isLinearizable: data.expected,
    operations: data.ops.map(readOperation),
  };
}

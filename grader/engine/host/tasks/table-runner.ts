/**
 * The subset of vitest that the table-driven unit tests use. It's bundled with a test file and the
 * student's code and runs in the same sandbox, so it may import only types.
 */
import type { OpenTestResult } from '../../protocol/open-test-result.ts';

type Run = (...row: never[]) => unknown;
type Fields = Readonly<Record<string, unknown>>;

const tests: { readonly title: string; readonly run: () => unknown }[] = [];
const groups: string[] = []; // The titles of the enclosing `describe` blocks.
/**
 * True between a call to `expect` and the call to its matcher. An error thrown in between may mean
 * that the matcher isn't supported.
 */
let isMatcherPending = false;

type Call = { readonly name: string; text: string };

/** The current test's calls to the student's code. */
let calls: Call[] = [];
/** The length of `calls` at the most recent passing assertion. */
let checkedCalls = 0;

const MAX_CALLS = 4;
const MAX_VALUE_LENGTH = 200;

/** How many levels of a value `show` prints. This also ends the recursion on a cyclic value. */
const MAX_DEPTH = 8;

/** Like `JSON.stringify`, but also handles undefined, NaN, -0, maps and sets. */
function show(value: unknown, depth = 0): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return '[Function]';
  if (typeof value !== 'object' || !value) return Object.is(value, -0) ? '-0' : String(value);
  if (depth > MAX_DEPTH) return '…';
  const showItem = (item: unknown): string => show(item, depth + 1);
  if (Array.isArray(value)) return `[${Array.from(value, showItem).join()}]`;
  if (value instanceof Set) return `Set {${Array.from(value, showItem).join()}}`;
  if (value instanceof Map)
    return `Map {${Array.from(value, (pair) => pair.map(showItem).join(' => ')).join()}}`;
  if (value instanceof Promise) return '[Promise]';
  return `{${Object.entries(value)
    .map((pair) => pair.map(showItem).join(':'))
    .join()}}`;
}

/** Formats a value for a report: shortened, and with spaces where a line may wrap. */
function showBriefly(value: unknown): string {
  const text = show(value).replaceAll(/"(\w+)":|"(?:[^"\\]|\\.)*"|,/g, (token, key?: string) =>
    key === undefined ? (token === ',' ? ', ' : token) : `${key}: `,
  );
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

/** If `value` is a function, wraps it so that its calls are added to `calls`. */
function recordCalls(name: string, value: unknown, owner?: unknown): unknown {
  if (typeof value !== 'function' || String(value).startsWith('class')) return value;
  return (...args: unknown[]): unknown => {
    // Format the arguments first, because the function may modify them.
    const input = `${name}(${args.map(showBriefly).join(', ')})`;
    const call = { name, text: `${input} threw` };
    calls.push(call);
    const result: unknown = Reflect.apply(value, owner, args);
    call.text = `${input} returned ${showBriefly(result)}`;
    return result;
  };
}

/** Adds enumerable getters to `target`. The sandbox has no Proxy. */
function addGetters(
  target: object,
  keys: readonly string[],
  read: (key: string) => unknown,
): object {
  for (const key of keys)
    Object.defineProperty(target, key, { enumerable: true, get: () => read(key) });
  return target;
}

/**
 * Lists the most recent calls, for a failure report. If any functions were called after the last
 * passing assertion, only calls to those functions are listed.
 */
function listLastCalls(all: readonly Call[]): string[] {
  const names = all.slice(checkedCalls).map(({ name }) => name);
  const relevant = all.filter(({ name }) => names.length === 0 || names.includes(name));
  return relevant.slice(-MAX_CALLS).map(({ text }) => text);
}

type TestImport = {
  readonly file: string;
  readonly name: string;
  /** Whether the lab's index.ts imports this file, in which case every submission must have it. */
  readonly isRequired: boolean;
  /** The names of the properties that the test file accesses on the imported value. */
  readonly members: readonly string[];
};

/**
 * Returns an export of a student's file. If a helper is missing, returns a placeholder that skips
 * any test that uses it. `rewriteImports` inserts the calls to this function, whether the tests run
 * in the sandbox or under vitest.
 * @param module undefined if the file doesn't exist
 */
export function importForTest(module: Fields | undefined, wanted: TestImport): unknown {
  const { file, name, isRequired, members } = wanted;
  if (module && name in module) return module[name];
  const message = module
    ? `${file} doesn't export ${name}`
    : `it uses ${name} from the skeleton's ${file}, which you don't have`;
  const stop = (): never => {
    throw Object.assign(new Error(message), isRequired ? {} : { name: 'MissingHelperError' });
  };
  // The extra '...' getter makes spreading the placeholder throw too.
  return addGetters(stop, [...members, '...'], stop);
}

/** Like `importForTest`, but also records the calls to the export or its methods for the report. */
export function importAndRecord(module: Fields | undefined, wanted: TestImport): unknown {
  const { name, members } = wanted;
  const value = importForTest(module, wanted);
  if (members.length === 0) return recordCalls(name, value);
  if (typeof value !== 'object' || !value || Symbol.iterator in value) return value;
  const read = (key: string): unknown =>
    recordCalls(`${name}.${key}`, (value as Fields)[key], value);
  return addGetters({ ...value }, members, read);
}

/** Like vitest's `toEqual` for plain data, or like `toMatchObject` if `isPartial` is set. */
function matches(actual: unknown, expected: unknown, isPartial: boolean): boolean {
  if (typeof actual !== 'object' || typeof expected !== 'object' || !actual || !expected)
    return Object.is(actual, expected);
  const [a, b] = [actual as Fields, expected as Fields];
  if (Array.isArray(a) !== Array.isArray(b) || (Array.isArray(a) && a.length !== b['length']))
    return false;
  const keys = [...(isPartial ? [] : Object.keys(a)), ...Object.keys(b)];
  return keys.every((key) => matches(a[key], b[key], isPartial));
}

function check(passes: boolean, actual: unknown, expected: string): void {
  isMatcherPending = false;
  if (!passes) throw new Error(`expected ${expected}, but got ${show(actual)}`);
  checkedCalls = calls.length;
}

export function expect(actual: unknown) {
  isMatcherPending = true;
  const toBe = (value: unknown): void => check(Object.is(actual, value), actual, show(value));
  const compare = (isPartial: boolean) => (value: unknown) =>
    check(matches(actual, value, isPartial), actual, show(value));
  return {
    toBe,
    toBeNull: () => toBe(null),
    toBeUndefined: () => toBe(undefined),
    toEqual: compare(false),
    toMatchObject: compare(true),
    toHaveLength: (length: number) =>
      check((actual as Fields | undefined)?.['length'] === length, actual, `${length} items`),
  };
}

function addTest(title: string, run: Run, row: readonly unknown[] = []): void {
  // Skip async tests, which need the simulator.
  if (Object.prototype.toString.call(run) === '[object AsyncFunction]') return;
  const values = [...row];
  const rowTitle = title.replaceAll(/%[sdij]/g, (format) =>
    format === '%j' ? show(values.shift()) : String(values.shift()),
  );
  tests.push({ title: [...groups, rowTitle].join(' > '), run: () => run(...(row as never[])) });
}

export const test = Object.assign((title: string, run: Run) => addTest(title, run), {
  each: (rows: readonly unknown[]) => (title: string, run: Run) => {
    for (const row of rows) addTest(title, run, Array.isArray(row) ? row : [row]);
  },
});

export function describe(title: string, addTests: () => void): void {
  groups.push(title);
  addTests();
  groups.pop();
}

export type TableOptions = {
  readonly beforeTest: () => void;
  /** The index of a test to fail without running it. Later tests are skipped. */
  readonly hungTest: number | undefined;
};

/** Runs the tests and returns JSON results. Omits tests that use an unknown matcher. */
export function start({ beforeTest, hungTest = Infinity }: TableOptions): string {
  const results = tests.flatMap(({ title, run }, index): OpenTestResult[] => {
    if (index > hungTest) return [{ title, isSkipped: true }];
    if (index === hungTest)
      return [{ title, error: "The test didn't finish. Is there an infinite loop?" }];
    beforeTest();
    isMatcherPending = false;
    calls = [];
    checkedCalls = 0;
    try {
      run();
      return [{ title }];
    } catch (error) {
      const { name, message } = error instanceof Error ? error : new Error(String(error));
      if (name === 'TodoError' || name === 'MissingHelperError')
        return [{ title, isSkipped: true }];
      if (isMatcherPending) return [];
      const text = name === 'Error' ? message : `${name}: ${message}`;
      return [{ title, error: text, calls: listLastCalls(calls) }];
    }
  });
  return JSON.stringify(results);
}

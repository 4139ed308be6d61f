import { cutText, formatValue } from '#harness';

const MAX_CHARS = 20_000;

const toText = (value: unknown): string =>
  typeof value === 'string' ? value : formatValue(value, MAX_CHARS);

/** Joins the arguments, after filling in placeholders such as `%d` in the first one. */
function formatLine(values: readonly unknown[]): string {
  const [first = '', ...rest] = values.map(toText);
  const fill = (placeholder: string): string => {
    if (placeholder === '%%') return '%';
    const text = rest.shift() ?? placeholder;
    return placeholder === '%c' ? '' : text; // The argument of %c is CSS.
  };
  const isFormat = typeof values[0] === 'string' && rest.length > 0;
  const start = isFormat ? first.replace(/%[sdifjoOc%]/g, fill) : first;
  return cutText([start, ...rest].join(' '), MAX_CHARS);
}

const LOG_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dirxml'];
const SILENT_METHODS = ['groupEnd', 'clear', 'profile', 'profileEnd', 'timeStamp'];

/** Creates a node's `console`. It has every standard method, so that no print can fail a run. */
export function createConsole(print: (text: string) => void): object {
  const log = (...values: unknown[]): void => print(formatLine(values));
  const ignore = (): void => {};
  const logFirst = (value: unknown): void => log(value);
  const group = (...label: unknown[]): void => (label.length > 0 ? log(...label) : undefined);
  // Timers only log a line and measure nothing, since all output is shown with its virtual time.
  const logTimer =
    (state: string) =>
    (label: unknown = 'default', ...values: unknown[]): void =>
      log('%s: timer', label, state, ...values);
  const counts = new Map<unknown, number>();
  return {
    ...Object.fromEntries(LOG_METHODS.map((name) => [name, log])),
    ...Object.fromEntries(SILENT_METHODS.map((name) => [name, ignore])),
    dir: logFirst,
    table: logFirst,
    group,
    groupCollapsed: group,
    time: logTimer('started'),
    timeLog: logTimer('running'),
    timeEnd: logTimer('ended'),
    assert(condition: unknown, ...values: unknown[]): void {
      if (!condition)
        print(`Assertion failed${values.length > 0 ? ': ' : ''}${formatLine(values)}`);
    },
    count(label: unknown = 'default'): void {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log('%s:', label, counts.get(label));
    },
    countReset: (label: unknown = 'default'): void => void counts.delete(label),
  };
}

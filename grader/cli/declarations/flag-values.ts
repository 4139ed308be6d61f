/** Parsers for flag values. On invalid input, each throws a UsageError with the expected format. */
import { UsageError } from '../../util/usage-error.ts';

const MS_OF_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Parses a duration such as `60s` or `5m` into milliseconds. */
export function parseDuration(typed: string, flag: string): number {
  const [, number, unit = 's'] = /^(\d+(?:\.\d+)?)\s*(ms|s|m|h)?$/.exec(typed) ?? [];
  const ms = Number(number) * (MS_OF_UNIT[unit] ?? 0);
  if (ms > 0) return ms;
  throw new UsageError(`--${flag} needs a duration, such as 60s or 5m, not "${typed}".`);
}

export function parseVirtualTime(typed: string, flag: string): number {
  if (/^\d+(\.\d+)?$/.test(typed)) return Number(typed);
  throw new UsageError(`--${flag} needs a virtual time in milliseconds, not "${typed}".`);
}

export function parsePoints(typed: string, flag: string): number {
  if (/^\d+(\.\d+)?$/.test(typed)) return Number(typed);
  throw new UsageError(`--${flag} needs a number of points, such as 100, not "${typed}".`);
}

/** Declares a flag that takes a positive integer. */
export const declareCount = (description: string, max = 999_999_999) => ({
  description,
  value: 'N',
  parse(typed: string, flag: string): number {
    const number = /^\d+$/.test(typed) ? Number(typed) : 0;
    if (number >= 1 && number <= max) return number;
    throw new UsageError(`--${flag} needs a whole number from 1 to ${max}, not "${typed}".`);
  },
});

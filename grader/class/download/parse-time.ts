/** Reads the times that platforms write into names and tables, in the language of their user. */

const LANGUAGES = 'en de fr es pt it nl sv da nb fi pl cs tr ru ca'.split(' ');

const simplify = (word: string): string => word.toLowerCase().normalize().replaceAll('.', '');

let months: ReadonlyMap<string, number> | undefined;

/** The names of the months, long and short, as they stand in a date. */
function listMonths(): Map<string, number> {
  const formats = LANGUAGES.flatMap((language) =>
    (['long', 'short'] as const).map(
      (month) => new Intl.DateTimeFormat(language, { month, day: 'numeric', timeZone: 'UTC' }),
    ),
  );
  const names = formats.flatMap((format) =>
    Array.from({ length: 12 }, (_, month): [string, number] => {
      const parts = format.formatToParts(Date.UTC(2026, month, 15));
      const name = parts.find(({ type }) => type === 'month')?.value ?? '';
      return [simplify(name).split(' ').at(-1) ?? '', month + 1];
    }),
  );
  // If two languages use one word for different months, the earlier language decides.
  return new Map([['mrz', 3], ...names.toReversed()]);
}

const YEAR_FIRST = /(\d{4})\s?[-/.年]\s?(\d\d?)\s?[-/.月]\s?(\d\d?)(.*)/su;
const WITH_DOTS = /(\d\d?)\.(\d\d?)\.(\d{4})(.*)/su;
const WITH_NAME = /^(.*?)(?<!\d)(\d{4})(?!\d)(.*)/su;

/** Year, month, day, and the text after them. Nobody can tell which month `03/04/2026` is in. */
function findDay(text: string): [number, number, number, string] | undefined {
  const [, year, month, day, rest] = YEAR_FIRST.exec(text) ?? [];
  if (rest !== undefined) return [Number(year), Number(month), Number(day), rest];
  const dotted = WITH_DOTS.exec(text);
  if (dotted) return [Number(dotted[3]), Number(dotted[2]), Number(dotted[1]), dotted[4] ?? ''];
  const [, before = '', named, after = ''] = WITH_NAME.exec(text) ?? [];
  const known = (months ??= listMonths());
  // The day of the week comes first, and in Spanish `mar` is also Tuesday.
  const word = before.match(/\p{L}+/gu)?.findLast((one) => known.has(simplify(one))) ?? '';
  const [number, other] = before.match(/\d+/g) ?? [];
  const found = known.get(simplify(word));
  return found && number && !other ? [Number(named), found, Number(number), after] : undefined;
}

/** `10:12`, `1012`, `10h12`, `10-12-33`; Windows has no colon in the names of files. */
const CLOCK = /(?<!\d)(\d\d?)(?:[-:._]| ?h ?| )?(\d\d)(?:[-:._](\d\d))?(?!\d)(?:\s*([ap])\.? ?m)?/i;

/**
 * A time on the platform's clock, in ms, as if that clock showed UTC.
 * @returns undefined if the text has no day and time, or can be read in two ways
 */
export function parseTime(text: string): number | undefined {
  const [year = 0, month = 0, day = 0, rest = ''] = findDay(text) ?? [];
  const [, hour, minute, second = 0, half] = CLOCK.exec(rest) ?? [];
  if (hour === undefined || Number(hour) > 23 || Number(minute) > 59) return undefined;
  const hours = half ? (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hour);
  const time = new Date(Date.UTC(year, month - 1, day, hours, Number(minute), Number(second)));
  return time.getUTCMonth() === month - 1 && time.getUTCDate() === day ? time.getTime() : undefined;
}

/** "2026-03-04 10:12" */
export const formatTime = (time: number): string =>
  new Date(time).toISOString().slice(0, 16).replace('T', ' ');

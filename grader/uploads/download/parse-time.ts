/**
 * Parses the localized timestamps that course platforms put in file names and tables. We don't use
 * chrono-node, because the dates are in the user's language, and an ambiguous one must be rejected
 * rather than guessed.
 */

const LANGUAGES = 'en de fr es pt it nl sv da nb fi pl cs tr ru ca'.split(' ');

const simplify = (word: string): string => word.toLowerCase().normalize().replaceAll('.', '');

let months: ReadonlyMap<string, number> | undefined;

/** Maps full and abbreviated month names, as they appear in dates, to month numbers. */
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
  // If two languages use the same word for different months, the first in `LANGUAGES` wins.
  return new Map([['mrz', 3], ...names.toReversed()]);
}

const YEAR_FIRST = /^\D*(\d{4})\s?[-/.年]\s?(\d\d?)\s?[-/.月]\s?(\d\d?)(.*)/su;
const WITH_NAME = /^(.*?)(?<!\d)(\d{4})(?!\d)(.*)/su;

const WITH_NUMBERS = /^\D*(\d\d?)([-/.])(\d\d?|\p{L}+)\2((?:\d\d){1,2})(?![\d:])(.*)/su;
/** The earliest plausible year for a deadline. This rules out reading `19/03/26` as 2019. */
const FIRST_YEAR = 2025;
/** Thai dates use the Buddhist era, in which 2026 is `2569` or `69`. */
const BUDDHIST_YEAR = /^(25)?(6[89]|[78]\d)$/;
/** Detects Chinese, Japanese and Korean dates, which put the year first even if they use dots. */
const EAST_ASIAN = /[\p{sc=Han}\p{sc=Hangul}]/u;

/** Year, month, day, and the text after them. */
type Day = [number, number, number, string];

/** Parses a spreadsheet-style date. Returns undefined if it's ambiguous, like `03/04/2026`. */
function readShortDay([text, first, sign, middle = '', last = '', rest = '']: RegExpExecArray):
  | Day
  | undefined {
  if (BUDDHIST_YEAR.test(last)) return undefined;
  const named = /\d/.test(middle) ? undefined : (months ??= listMonths()).get(simplify(middle));
  const [a, b, c] = [Number(first), named ?? Number(middle), Number(last)];
  const isShort = last.length === 2;
  const year = isShort ? 2000 + c : c;
  const readings: Day[] = [[year, b, a, rest]];
  const isDayFirst = sign === '.' || named !== undefined;
  if (!isDayFirst) readings.push([year, a, b, rest]);
  if (isShort) readings.push([2000 + a, b, c, rest]);
  const valid = readings.filter((one) => one[1] <= 12 && (!isShort || one[0] >= FIRST_YEAR));
  if (isDayFirst && !EAST_ASIAN.test(text)) return valid[0];
  return new Set(valid.map(String)).size === 1 ? valid[0] : undefined;
}

function findDay(text: string): Day | undefined {
  const [, year, month, day, rest] = YEAR_FIRST.exec(text) ?? [];
  if (rest !== undefined) return [Number(year), Number(month), Number(day), rest];
  const short = WITH_NUMBERS.exec(text);
  if (short) return readShortDay(short);
  const [, before = '', named, after = ''] = WITH_NAME.exec(text) ?? [];
  const known = (months ??= listMonths());
  // Use the last word that looks like a month, since an earlier word may be the weekday. In
  // Spanish, `mar` is short for both March and Tuesday.
  const word = before.match(/\p{L}+/gu)?.findLast((one) => known.has(simplify(one))) ?? '';
  const [number, other] = before.match(/\d+/g) ?? [];
  const found = known.get(simplify(word));
  return found && number && !other ? [Number(named), found, Number(number), after] : undefined;
}

/** Matches `10:12`, `1012`, `10h12` and `10-12-33`. Windows doesn't allow colons in file names. */
const TIME_OF_DAY =
  /^(\D*)(\d\d?)([-:._]| ?h ?| |)(\d\d)(?:(?=\W|_)\3(\d\d)(?:[.,]\d+)?)?(?!\d)(.*)$/is;
const ZONE = /(?:z|utc|gmt|(?:utc|gmt|(?= ?[+-]\d\d)) ?([+-])(\d\d?)(?::?(\d\d))?)$/;

/** Words to ignore around a time of day, such as "at" and "o'clock" in several languages. */
const FILLERS = new Set(
  't at à a la las às as ás um om alle ore kl klo o r v saat uhr uur h hs hrs г в les 日 分'.split(
    ' ',
  ),
);
const WEEKDAY = /\((?:.曜日|星期.|.요일|.)\)|星期./gu;
const MERIDIEM_OFFSETS: Readonly<Record<string, number>> = {
  am: 0,
  上午: 0,
  午前: 0,
  오전: 0,
  pm: 12,
  下午: 12,
  午後: 12,
  오후: 12,
};

/** Converts an hour to 24-hour time. Returns undefined if a surrounding word is unrecognized. */
function readHour(hour: number, beside: string): number | undefined {
  const text = beside.replaceAll(WEEKDAY, ' ').replaceAll(/(?<!\p{L})([ap])\.? ?m\b/gu, '$1m');
  const [half, other] = text.split(/[\s.,_-]+/).filter((one) => one !== '' && !FILLERS.has(one));
  if (half === undefined) return hour < 24 ? hour : undefined;
  const added =
    other === undefined && Object.hasOwn(MERIDIEM_OFFSETS, half)
      ? MERIDIEM_OFFSETS[half]
      : undefined;
  if (added === undefined || hour > 23 || (added === 0 && hour > 12)) return undefined;
  return (hour % 12) + added;
}

export type Moment = {
  /** The local wall-clock time, interpreted as UTC, in ms since the epoch. */
  readonly time: number;
  /** The UTC offset in minutes, if the timestamp included one. */
  readonly offset?: number | undefined;
};

const MAX_OFFSET_HOURS = 14;

type TimeOfDay = {
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** The UTC offset in minutes, if the text has one. */
  readonly offset: number | undefined;
};

/** Parses the text after a date. Returns undefined if it isn't a valid time of day. */
function readTimeOfDay(text: string): TimeOfDay | undefined {
  const [, before = '', writtenHour, , minute, second = 0, after = ''] =
    TIME_OF_DAY.exec(text.trim().toLowerCase()) ?? [];
  const [zone = '', sign, zoneHours = 0, zoneMinutes = 0] = ZONE.exec(after) ?? [];
  const beside = `${before} ${after.slice(0, after.length - zone.length)}`;
  const hour = readHour(Number(writtenHour), beside);
  const isValid = Math.max(Number(minute), Number(second), Number(zoneMinutes)) < 60;
  if (hour === undefined || !isValid || Number(zoneHours) > MAX_OFFSET_HOURS) return undefined;

  const ahead = (sign === '-' ? -1 : 1) * (60 * Number(zoneHours) + Number(zoneMinutes));
  const offset = zone === '' ? undefined : ahead;
  return { hour, minute: Number(minute), second: Number(second), offset };
}

/** Parses a date and time. Returns undefined if it's unrecognized or ambiguous. */
export function parseMoment(text: string): Moment | undefined {
  const plain = text
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll('−', '-');
  const [year = 0, month = 0, day = 0, rest = ''] = findDay(plain) ?? [];
  const timeOfDay = readTimeOfDay(rest);
  if (!timeOfDay) return undefined;

  const { hour, minute, second, offset } = timeOfDay;
  const date = new Date(Date.UTC(year, month - 1, day, hour, minute, second));
  // `Date` turns a day that doesn't exist, such as February 30, into one in the next month.
  if (date.getUTCMonth() !== month - 1 || date.getUTCDate() !== day) return undefined;
  return { time: date.getTime(), ...(offset !== undefined && { offset }) };
}

/** Parses a deadline entered by an instructor. A date without a time means 23:59. */
export const parseDeadline = (text: string): Moment | undefined =>
  parseMoment(findDay(text)?.[3] === '' ? `${text} 23:59` : text);

/** Converts to ms since the epoch, for sorting. A time without a zone is treated as UTC. */
export const toInstant = ({ time, offset = 0 }: Moment): number => time - 60_000 * offset;

/** Formats a time as "2026-03-04 10:12". */
export const formatTime = (time: number): string =>
  new Date(time).toISOString().slice(0, 16).replace('T', ' ');

/** Formats a time with its UTC offset, if it has one: "2026-03-04 10:12 -05:00". */
export function formatMoment({ time, offset }: Moment): string {
  if (offset === undefined) return formatTime(time);
  const ahead = formatTime(60_000 * Math.abs(offset)).slice(-5);
  return `${formatTime(time)} ${offset === 0 ? 'UTC' : (offset < 0 ? '-' : '+') + ahead}`;
}

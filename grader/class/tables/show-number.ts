/** Applies a spreadsheet's number format, where the number alone would mean something else. */

/** Splits a format into quoted text, escaped characters, `[Red]` and the like, and single codes. */
const TOKEN = /"[^"]*"|[\\_*].|\[[^\]]*\]|./gs;
const DAY_SECONDS = 86_400;

/** Returns the text that a token stands for, if it isn't a code. */
function readLiteral(token: string): string | undefined {
  if (token.startsWith('"')) return token.slice(1, -1);
  if (token.startsWith('\\')) return token.slice(1);
  if (/^[_*[]/.test(token)) return '';
  return /^[-+() ]$/.test(token) ? token : undefined;
}

/** Shows an ID in a format such as `00000000` or `"S"000-000`. */
function fillDigits(value: number, tokens: readonly string[]): string {
  const digits = [...String(value)];
  const first = tokens.indexOf('0');
  const filled = [...tokens];
  for (let at = tokens.length - 1; at >= 0; at--) {
    // The first placeholder takes all the digits that remain.
    const take = (): string => digits.splice(at === first ? 0 : -1).join('') || '0';
    filled[at] = readLiteral(tokens[at] ?? '') ?? take();
  }
  return filled.join('');
}

/** Shows a time of day or a duration, as in `36:00:00`. */
function showClock(seconds: number): string {
  const fields = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  return fields.map((field) => String(Math.floor(field)).padStart(2, '0')).join(':');
}

/** Shows a date in ISO order, whatever the format's, so that it can't be ambiguous. */
const showMoment = (time: number): string =>
  new Date(time).toISOString().replace('T', ' ').replace(/\..*/, '');

export type NumberFormat = {
  readonly kind: 'percentage' | 'id' | 'time' | 'duration' | 'other';
  readonly tokens: readonly string[];
};

export function parseNumberFormat(format: string): NumberFormat {
  const all: string[] = format.match(TOKEN) ?? [];
  // The later sections are for negative numbers, zero and text.
  const tokens = all.includes(';') ? all.slice(0, all.indexOf(';')) : all;
  const codes = tokens.filter((token) => readLiteral(token) === undefined).join('');
  if (codes.includes('%')) return { kind: 'percentage', tokens };
  if (/^00+$/.test(codes)) return { kind: 'id', tokens };
  if (tokens.some((token) => /^\[(h+|m+|s+)\]$/i.test(token))) return { kind: 'duration', tokens };
  return { kind: /h|:s/i.test(codes) ? 'time' : 'other', tokens };
}

/** The last day that a spreadsheet can show is in the year 9999. */
const MAX_DAYS = 2_958_465;

/**
 * Returns a number's text, or undefined if its format only decorates or rounds it.
 * @param epoch the time of the workbook's day 0
 */
export function showNumber(
  value: number,
  { kind, tokens }: NumberFormat,
  epoch: number,
): string | undefined {
  if (kind === 'percentage') return `${Number((100 * value).toPrecision(15))}%`;
  if (kind === 'other' || !(value >= 0)) return undefined;
  if (kind === 'id') return Number.isSafeInteger(value) ? fillDigits(value, tokens) : undefined;
  if (value > MAX_DAYS) return undefined;
  // A time is stored as a fraction of a day, so 23:59 can arrive as 23:58:59.999.
  const seconds = Math.round(value * DAY_SECONDS);
  return kind === 'duration' || value < 1 ? showClock(seconds) : showMoment(epoch + 1000 * seconds);
}

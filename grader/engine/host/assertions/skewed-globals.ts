/**
 * Replaces a suite's `Math`, `Date` and `Temporal` while it's checked for determinism. Extreme
 * values expose a dependence that would otherwise show in one run out of thousands, or only on a
 * different day.
 */
import { addSighting } from './sightings.ts';

/** An offset that changes every field of a date, from the year to the millisecond. */
const CLOCK_OFFSET_MS = Date.UTC(1971, 6, 16, 11, 31, 31, 501);

const recordCaller = (): void =>
  addSighting('unseeded-input', new Error('caller').stack?.split('\n', 7).join('\n') ?? '');

/**
 * A `Math.random` that usually returns a value very close to 0 or 1. Other values remain possible,
 * so that a loop that retries until it gets a suitable number still terminates.
 */
function random(): number {
  recordCaller();
  const small = Math.max(Number.EPSILON, Math.random() ** 50);
  return Math.random() < 0.5 ? small : 1 - small;
}

function now(): number {
  recordCaller();
  return Date.now() + CLOCK_OFFSET_MS;
}

function createDate(...args: unknown[]): Date | string {
  const date = Reflect.construct(Date, args.length > 0 ? args : [now()]) as Date;
  return new.target ? date : date.toString();
}

const readInstant = (): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(now());

const readZoned = (
  zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId(),
): Temporal.ZonedDateTime => readInstant().toZonedDateTimeISO(zone);

const SkewedNow: typeof Temporal.Now = {
  timeZoneId: Temporal.Now.timeZoneId,
  instant: readInstant,
  zonedDateTimeISO: readZoned,
  plainDateTimeISO: (zone) => readZoned(zone).toPlainDateTime(),
  plainDateISO: (zone) => readZoned(zone).toPlainDate(),
  plainTimeISO: (zone) => readZoned(zone).toPlainTime(),
};

const { prototype, parse, UTC } = Date;
const SkewedDate = Object.assign(createDate, { prototype, parse, UTC, now });
const SkewedMath = Object.create(Math, { random: { value: random } }) as Math;
const SkewedTemporal = Object.create(Temporal, { Now: { value: SkewedNow } }) as typeof Temporal;

export { SkewedDate as Date, SkewedMath as Math, SkewedTemporal as Temporal };

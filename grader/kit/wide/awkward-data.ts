/** Data that a contract allows, but that careless JavaScript loses, merges or reorders. */
import type { Dice, Plain } from '#harness';

/** The members of a family are confused with each other, so they are drawn together. */
const KEY_FAMILIES: readonly (readonly string[])[] = [
  // An object lists whole numbers first, by their value.
  ['9', '10', '0', '100', '-1'],
  // These are the same number, but different texts.
  ['1', '01', '1.0', '1e0'],
  // `localeCompare` and `<` disagree about these.
  ['a', 'B', 'A', 'b', 'Z', '_'],
  // Every object seems to have these already.
  ['constructor', '__proto__', 'toString', 'length', 'then', 'toJSON'],
  // A program may have joined texts with one of these separators.
  ['a b', 'a,b', 'a:b', 'a/b', 'a\tb', 'a\nb', 'a|b', 'a-b', 'a=b', 'a"b', 'a\\b'],
  // These are falsy, look so, or become so when they are trimmed.
  ['', ' ', 'null', 'undefined', 'false', 'NaN'],
  // Each is a prefix of the next.
  ['k', 'k ', 'k1', 'k10'],
  // Bytes, code units and letters count and sort these differently.
  ['\u00e9', 'e\u0301', '\u00df', '\uff5e', '\u{1f600}'],
];

export const AWKWARD_KEYS: readonly string[] = KEY_FAMILIES.flat();

/** For a contract that takes any plain data. */
export const AWKWARD_VALUES: readonly Plain[] = ['', 0, false, null, [], {}, '0', -1, 0.5, [[]]];

type TextLimits = {
  /** The longest text that the contract allows. If it is given, some texts are exactly so long. */
  readonly maxLength?: number;
  /** Leaves out what the contract forbids. */
  readonly isAllowed?: (text: string) => boolean;
};

const fits = (text: string, { maxLength = Infinity, isAllowed }: TextLimits): boolean =>
  text.length <= maxLength && (isAllowed?.(text) ?? true);

/** So many different keys, two or three of each family. Ordinary keys fill up a long list. */
export function drawKeys(dice: Dice, count: number, limits: TextLimits = {}): string[] {
  const { maxLength } = limits;
  const longest = maxLength ? [['x', 'y'].map((end) => end.padStart(maxLength, 'k'))] : [];
  const families = dice
    .shuffled([...KEY_FAMILIES, ...longest])
    .map((family) => dice.shuffled(family.filter((key) => fits(key, limits))));
  const first = families.flatMap((family) => family.splice(0, dice.integer(2, 3)));
  const ordinary = Array.from({ length: count }, (_, i) => `key${i}`);
  return [...new Set([...first, ...dice.shuffled(families.flat()), ...ordinary])].slice(0, count);
}

/** One text, such as a value. A quarter of them are empty, if that is allowed. */
export function drawText(dice: Dice, limits: TextLimits = {}): string {
  if (dice.chance(0.25) && fits('', limits)) return '';
  const longest = 'v'.repeat(limits.maxLength ?? 0);
  if (longest !== '' && dice.chance(0.1) && fits(longest, limits)) return longest;
  return dice.pick(AWKWARD_KEYS.filter((text) => fits(text, limits)));
}

export const drawValue = (dice: Dice): Plain =>
  dice.chance(0.5) ? drawText(dice) : (dice.shuffled(AWKWARD_VALUES)[0] ?? null);

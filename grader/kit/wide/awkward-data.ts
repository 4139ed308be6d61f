/** Generates edge-case keys and values that JavaScript programs often lose, merge or reorder. */
import type { Dice, Plain } from '#harness';

/** Keys in the same family are easily confused with each other, so they are picked together. */
const KEY_FAMILIES: readonly (readonly string[])[] = [
  // Objects list integer keys first, in numeric order.
  ['9', '10', '0', '100', '-1'],
  // Equal as numbers, but different as strings.
  ['1', '01', '1.0', '1e0'],
  // `localeCompare` and `<` put these keys in different orders.
  ['a', 'B', 'A', 'b', 'Z', '_'],
  // Property names that objects inherit or that JavaScript treats specially.
  ['constructor', '__proto__', 'toString', 'length', 'then', 'toJSON'],
  // These contain separators that a program might use to join strings.
  ['a b', 'a,b', 'a:b', 'a/b', 'a\tb', 'a\nb', 'a|b', 'a-b', 'a=b', 'a"b', 'a\\b'],
  // These are falsy, look falsy, or become falsy when trimmed.
  ['', ' ', 'null', 'undefined', 'false', 'NaN'],
  // These are prefixes of one another.
  ['k', 'k ', 'k1', 'k10'],
  // Length and order depend on whether you count bytes, code units or characters.
  ['\u00e9', 'e\u0301', '\u00df', '\uff5e', '\u{1f600}'],
];

export const AWKWARD_KEYS: readonly string[] = KEY_FAMILIES.flat();

/** Edge-case values for APIs that accept any plain data. */
export const AWKWARD_VALUES: readonly Plain[] = ['', 0, false, null, [], {}, '0', -1, 0.5, [[]]];

type TextLimits = {
  /** The maximum allowed length. If set, some generated strings have exactly this length. */
  readonly maxLength?: number;
  /** Filters out strings that the lab's API doesn't allow. */
  readonly isAllowed?: (text: string) => boolean;
};

const fits = (text: string, { maxLength = Infinity, isAllowed }: TextLimits): boolean =>
  text.length <= maxLength && (isAllowed?.(text) ?? true);

/**
 * Picks `count` distinct keys, two or three per family. If that isn't enough, adds the families'
 * remaining keys, and then ordinary ones.
 */
export function drawKeys(dice: Dice, count: number, limits: TextLimits = {}): string[] {
  const { maxLength } = limits;
  const longest = maxLength ? [['x', 'y'].map((end) => end.padStart(maxLength, 'k'))] : [];
  const families = dice
    .shuffled([...KEY_FAMILIES, ...longest])
    .map((family) => dice.shuffled(family.filter((key) => fits(key, limits))));
  const similar = families.flatMap((family) => family.splice(0, dice.integer(2, 3)));
  const ordinary = Array.from({ length: count }, (_, i) => `key${i}`);
  return [...new Set([...similar, ...dice.shuffled(families.flat()), ...ordinary])].slice(0, count);
}

/** Picks an edge-case string. About a quarter of the results are empty, if that is allowed. */
export function drawText(dice: Dice, limits: TextLimits = {}): string {
  if (dice.chance(0.25) && fits('', limits)) return '';
  const longest = 'v'.repeat(limits.maxLength ?? 0);
  if (longest !== '' && dice.chance(0.1) && fits(longest, limits)) return longest;
  return dice.pick(AWKWARD_KEYS.filter((text) => fits(text, limits)));
}

export const drawValue = (dice: Dice): Plain =>
  dice.chance(0.5) ? drawText(dice) : (dice.shuffled(AWKWARD_VALUES)[0] ?? null);

/** Generates pairs of strings that collide when a program joins them into one key. */

/** ASCII separators that programs commonly join with, including the empty string. */
const SEPARATORS: readonly string[] = ['', '::', ...' ,:;/|-_.#@=+~$&\t\n\0\x01\x1f'];

export type TextPair = readonly [first: string, second: string];

/**
 * Returns two colliding pairs per separator, such as (`a4`, `a4:a4`) and (`a4:a4`, `a4`). They
 * collide whichever field comes first. Each separator gets its own strings.
 * @param letters the first letters of the strings, used in rotation
 */
export const splitTexts = (letters = 'a'): (readonly [TextPair, TextPair])[] =>
  SEPARATORS.map((separator, i) => {
    const short = `${letters.charAt(i % letters.length)}${i}`;
    const long = `${short}${separator}${short}`;
    return [
      [short, long],
      [long, short],
    ];
  });

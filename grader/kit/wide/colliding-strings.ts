/** Catches programs that build a key by joining two strings, as in `client + ':' + id`. */

/** ASCII separators that programs commonly join with, including the empty string. */
const SEPARATORS: readonly string[] = ['', '::', ...' ,:;/|-_.#@=+~$&\t\n\0\x01\x1f'];

export type TextPair = readonly [first: string, second: string];

/**
 * For each separator, returns two ways to split one string into a pair, such as (`a4`, `a4:a4`) and
 * (`a4:a4`, `a4`). Both pairs join to the same key, whichever field comes first.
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

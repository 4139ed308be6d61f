import type { Dice } from '#harness';

/** The most frequent words. `constructor` catches programs that group keys in a plain object. */
const FREQUENT = ['the', 'of', 'and', 'that', 'constructor'];
const WORDS =
  'apple bird cloud dawn echo fire garden harbour island jungle kite lake moon night ocean paper ' +
  'quiet river stone tree under valley water yellow zebra';
const RARE = WORDS.split(' ');

/** Returns lines of random words, about `length` characters in total. */
export function drawText(dice: Dice, length: number): string {
  let text = '';
  for (let words = 1; text.length < length; words++) {
    const word = dice.pick(dice.chance(0.4) ? FREQUENT : RARE);
    text += `${word}${words % 6 === 0 ? '\n' : ' '}`;
  }
  // Drop a truncated last word, which would look like a bug in a report.
  return text.slice(0, length).replace(/\S*$/, '').trimEnd();
}

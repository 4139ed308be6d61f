/**
 * Adds missing cell addresses to an xlsx sheet. The format makes them optional, but our xlsx
 * library requires them.
 */

const ROW_OR_CELL = /<((?:\w+:)?(row|c))((?:\s[^<>]*)?\/?)>/g;
const ADDRESS = /\sr\s*=\s*["']([A-Z]*)(\d+)["']/;

/** Converts column letters to a number: `A` is 1, and `AA` is 27. */
export const parseColumn = (letters: string): number =>
  [...letters].reduce((sum, one) => 26 * sum + one.charCodeAt(0) - 64, 0);

const formatColumn = (number: number): string =>
  number < 1
    ? ''
    : formatColumn(Math.floor((number - 1) / 26)) + String.fromCharCode(65 + ((number - 1) % 26));

/** Fills in missing addresses, placing each such cell right after the previous one. */
export function addressCells(xml: string): string {
  let [row, column] = [0, 0];
  return xml.replace(ROW_OR_CELL, (whole, tag: string, kind: string, attributes: string) => {
    const [, letters, number] = ADDRESS.exec(attributes) ?? [];
    if (kind === 'row') {
      [row, column] = [Number(number ?? row + 1), 0];
      return whole;
    }
    // Valid columns have at most three letters, so there's no need to parse more than four.
    column = letters ? parseColumn(letters.slice(0, 4)) : column + 1;
    row = Number(number ?? row);
    return number === undefined ? `<${tag} r="${formatColumn(column)}${row}"${attributes}>` : whole;
  });
}

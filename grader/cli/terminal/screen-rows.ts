import stringWidth from 'string-width';

const DEFAULT_HEIGHT = 24;

export const readScreenHeight = (): number => process.stdout.rows || DEFAULT_HEIGHT;

/** How many rows these lines take up, given that the terminal wraps long ones. */
export const countRows = (lines: readonly string[]): number =>
  lines.reduce(
    (sum, line) => sum + (Math.ceil(stringWidth(line) / (process.stdout.columns || Infinity)) || 1),
    0,
  );

/** Truncates `lines` to fit on the screen, leaving `reserved` rows free. */
export function fitToScreen(lines: readonly string[], reserved: number): string[] {
  let room = readScreenHeight() - reserved;
  return lines.filter((line) => (room -= countRows([line])) >= 0);
}

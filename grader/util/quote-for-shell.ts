const PLAIN_WORD = /^[\w./@:+=,-]+$/;

/** Quotes an argument of a suggested command, so that a shell reads it as one word. */
export function quoteForShell(word: string, platform: string = process.platform): string {
  if (PLAIN_WORD.test(word)) return word;
  return platform === 'win32'
    ? `"${word.replaceAll('"', '\\"')}"`
    : `'${word.replaceAll("'", "'\\''")}'`;
}

import { escapeLine } from '../../../util/escape-control-chars.ts';
import { toAscii, type TerminalStyle } from '../../../formats/text/terminal-style.ts';

const BAR_WIDTH = 24;

const formatMinutes = (ms: number): string =>
  ms < 90_000 ? `${Math.ceil(ms / 1000)} s` : `${Math.ceil(ms / 60_000)} min`;

/** Formats a line such as "######------------------  12/50  about 4 min left  ada". */
export function progressText(done: number, of: number, elapsed: number, student: string): string {
  const filled = Math.floor((BAR_WIDTH * done) / of);
  const bar = '#'.repeat(filled) + '-'.repeat(BAR_WIDTH - filled);
  const left = done < of ? `  about ${formatMinutes((elapsed / done) * (of - done))} left` : '';
  return `${bar}  ${done}/${of}${left}  ${student}`;
}

/** Shows progress in place. If the terminal can't rewrite a line, prints a new one every 10%. */
export function createProgressBar(
  style: TerminalStyle,
): (done: number, of: number, student: string) => void {
  const started = performance.now();
  return (done, of, student) => {
    const text = progressText(done, of, performance.now() - started, student);
    const line = escapeLine((style.unicode ? text : toAscii(text)).slice(0, style.width - 1));
    if (style.canRewriteLine) process.stdout.write(`\r\u001B[2K${line}${done === of ? '\n' : ''}`);
    else if (Math.floor((10 * done) / of) > Math.floor((10 * (done - 1)) / of)) console.log(line);
  };
}

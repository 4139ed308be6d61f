import { readProgress } from '../../site/progress.ts';
import { progressLines } from '../../formats/text/progress-lines.ts';
import { detectStyle } from '../../formats/text/terminal-style.ts';
import { createPrinter } from '../terminal/printer.ts';

/** `npm run progress` summarizes the saved results without running any scenarios. */
export function progressCommand(): Promise<number> {
  const { labs, current } = readProgress();
  const taken = labs.filter(({ isTaken }) => isTaken);
  const style = detectStyle();
  createPrinter(style)(...progressLines(taken, current?.lab, style));
  return Promise.resolve(0);
}

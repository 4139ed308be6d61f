import { lacksResults, readProgress } from '../../practice/read-progress.ts';
import { progressLines } from '../../formats/text/progress-lines.ts';
import { detectStyle } from '../../formats/text/terminal-style.ts';
import { createPrinter } from '../terminal/printer.ts';
import { readScenarioRecord } from '../../practice/saved/scenario-record.ts';
import { findPartsWithOldTests } from '../../practice/saved/tests-record.ts';

/** `npm run progress` summarizes the saved results without running any scenarios. */
export function progressCommand(): Promise<number> {
  const { labs, current } = readProgress();
  const taken = labs
    .map((progress) => ({
      ...progress,
      lacksResults: lacksResults(progress),
      partsWithOldTests: findPartsWithOldTests(progress.lab, readScenarioRecord(progress.lab)),
    }))
    .filter((progress) => progress.isTaken || progress.lacksResults);
  const shown = current ?? taken.findLast((progress) => progress.lacksResults);
  const style = detectStyle();
  createPrinter(style)(...progressLines(taken, shown?.lab, style));
  return Promise.resolve(0);
}

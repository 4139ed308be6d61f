/** Builds the first hint for a rule violation, like `npm run hint`. */
import type { GradedScenario } from '../../../../engine/grading/score.ts';
import { rankSuspects } from '../../../../engine/recording/rank-suspects.ts';
import { shownRun } from '../../../../engine/run/shown-run.ts';
import { suspectLines } from '../../../../formats/text/suspect-lines.ts';
import { HINT_TEXTS } from '../../../../formats/text/hint-texts.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';

/** Use a very wide terminal, because the page wraps lines to fit its pane. */
const terminal = { env: { FORCE_COLOR: '1' }, tty: false, columns: 250, platform: 'page' };
const style = { ...createStyle(terminal), width: terminal.columns };

export function listRuleHints(
  row: GradedScenario | undefined,
): { readonly title: string; readonly lines: readonly string[] }[] {
  const violation = row?.failure && shownRun(row.failure)?.violation;
  if (!row?.failure || !violation) return [];
  const recording = row.failure.recordings?.[row.failure.shrunkRun ? 'shrunkRun' : 'trace'];
  // The report already shows the most likely function, so list only the others.
  const others = recording ? rankSuspects(recording, violation).others : [];
  if (others.length === 0) return [];
  return [{ title: HINT_TEXTS.decisions, lines: suspectLines(others, style) }];
}

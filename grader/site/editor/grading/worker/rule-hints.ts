/** The first hint about a violation, as `npm run hint` gives it. */
import type { GradedScenario } from '../../../../engine/grading/score.ts';
import { rankSuspects } from '../../../../engine/recording/rank-suspects.ts';
import { shownRun } from '../../../../engine/run/shown-run.ts';
import { suspectLines } from '../../../../formats/text/suspect-lines.ts';
import { HINT_TEXTS } from '../../../../formats/text/hint-texts.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';

/** The page breaks the lines where its pane ends. */
const terminal = { env: { FORCE_COLOR: '1' }, tty: false, columns: 250, platform: 'page' };
const style = { ...createStyle(terminal), width: terminal.columns };

export function listRuleHints(
  row: GradedScenario | undefined,
): { readonly title: string; readonly lines: readonly string[] }[] {
  const violation = row?.failure && shownRun(row.failure)?.violation;
  if (!row?.failure || !violation) return [];
  const recording = row.failure.recordings?.[row.failure.shrunkRun ? 'shrunkRun' : 'trace'];
  // The report already shows the main function.
  const others = recording ? rankSuspects(recording, violation).others : [];
  if (others.length === 0) return [];
  return [{ title: HINT_TEXTS.decisions, lines: suspectLines(others, style) }];
}

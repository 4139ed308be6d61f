/** Generates the initial hints for a rule violation. They match the output of `npm run hint`. */
import type { GradedScenario } from '../../../../engine/grading/score.ts';
import { shownRun } from '../../../../engine/run/shown-run.ts';
import { listCodeHints } from '../../../../formats/text/excerpt-lines.ts';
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
  const hints = recording ? listCodeHints(recording, violation, style) : [];
  return hints.map((lines, i) => ({ title: HINT_TEXTS.code[i] ?? '', lines }));
}

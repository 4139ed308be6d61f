import { codeHintLines } from '../../../formats/text/code-hint-lines.ts';
import { proofCodeLines, windowCodeLines } from '../../../formats/text/code-lines.ts';
import { failureLines } from '../../../formats/text/failure-lines.ts';
import { failureScreenLines } from '../../../formats/text/failure-screen.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import type { RecordedSubject } from './record-subject.ts';

const WIDTHS = [80, 120];

/** Prints a run as `grade`, `class`, `hint` and `replay --code` do. Returns each one's rows. */
export const printViews = ({ kit, run, recording, row }: RecordedSubject): string[][] =>
  WIDTHS.flatMap((columns) => {
    const style = createStyle({ env: { NO_COLOR: '1' }, tty: true, columns, platform: 'linux' });
    const { violation } = run.run;
    if (!row || !violation) return [windowCodeLines(recording, {}, style)];
    const reported = { row, step: row.steps[0] ?? '', otherCount: 0 };
    return [
      failureScreenLines(reported, kit, style),
      failureLines(reported, kit, style, 'explained'),
      codeHintLines(recording, violation, style),
      proofCodeLines(recording, violation, style),
    ];
  });

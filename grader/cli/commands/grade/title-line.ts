import { readCourseVersion } from '../../../course/course-release.ts';
import type { TerminalStyle } from '../../../formats/text/terminal-style.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import type { Assignment } from '../../args/assignment.ts';
import type { Flags } from '../../declarations/index.ts';

/** Names the lab, the program and the versions, above a report. */
export function titleLine(
  { target, suite, hasDefaultTests }: Assignment,
  flags: Flags<'grade'>,
  style: TerminalStyle,
): string {
  const { id, title, folder } = target.lab;
  const tests = suite && hasDefaultTests ? ", your instructor's tests" : '';
  const what = flags.solution
    ? 'the solution'
    : escapeControlChars(flags.entry ?? `labs/${folder}`);
  const below = flags.base === undefined ? '' : `, --base ${escapeControlChars(flags.base)}`;
  const version = `  course ${readCourseVersion()}  Node ${process.versions.node}`;
  return (
    style.bold(`Lab ${id.slice(3)}  ${title}`) + style.dim(`  ${what}${below}${tests}${version}`)
  );
}

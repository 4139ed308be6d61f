/** Builds the first hint for a rule violation, which shows the student's code that led to it. */
import { BundleError } from '../../../engine/parent/bundle/bundle-submission.ts';
import { appendFlag, formatCommand } from '../../../course/format-command.ts';
import { studentEntry } from '../../../course/paths.ts';
import { SavedFailureError } from '../../../practice/saved/failure-format.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { describeNoCode } from '../../../formats/text/code-lines.ts';
import { codeHintLines } from '../../../formats/text/code-hint-lines.ts';
import { buildErrorLines } from '../../../formats/text/source-error-lines.ts';
import { wrapText, type TerminalStyle } from '../../../formats/text/terminal-style.ts';
import { replaySavedFailure } from '../../terminal/replay-saved-failure.ts';
import { compareWithVersions } from './compare-with-versions.ts';
import type { StepTopic } from './hint-topic.ts';

/** Returns the hint's lines, or [] if no code ran. If the run can't be replayed, they say why. */
export async function findCodeHint(topic: StepTopic, style: TerminalStyle): Promise<string[]> {
  const { lab, scenario, failure } = topic;
  const { rule, capsule, replay: command = formatCommand(`replay ${scenario}`) } = failure ?? {};
  const say = (...texts: string[]): string[] =>
    texts.flatMap((text) => wrapText(text, style.width, '  '));
  const noRun = say(
    "This failure wasn't saved. To see your code in the full run:",
    appendFlag(command, '--code'),
  );
  if (capsule === undefined) return noRun;
  try {
    const { options, report } = await replaySavedFailure(capsule, lab, 'proof');
    const { row, recording, whyNoRecording } = report;
    const advice = style.hasKeys ? 'Press r to grade it.' : 'Grade again.';
    if (row.verdict === 'pass')
      return say(`Your code has changed, and this run now passes. ${advice}`);
    const violation = row.failure?.violation;
    if (!violation || violation.rule !== rule) {
      const change = violation ? `breaks ${violation.rule}` : 'ends differently';
      return say(`Your code has changed, and this run now ${change}. ${advice}`);
    }
    if (!recording) return say(describeNoCode(whyNoRecording), `See the full run: ${command}`);
    const more = say(`More code: ${formatCommand(`replay ${capsule}`, '--code')}`);
    // If the scenario tests an earlier step, recent edits would only distract.
    const findChanges =
      options.entry === studentEntry(lab) && topic.earlierStep === undefined
        ? compareWithVersions(lab, options.suite?.entries ?? (await readSuite(lab)))
        : undefined;
    const code = codeHintLines(recording, violation, style, findChanges?.(row.steps[0] ?? ''));
    return code.length > 0 ? [...code, ...more] : [];
  } catch (error) {
    if (error instanceof SavedFailureError) return noRun;
    if (!(error instanceof BundleError)) throw error;
    const lines = buildErrorLines(error.messages, error.sourceErrors, style);
    return ["  Your code has changed, and now can't be run:", ...lines];
  }
}

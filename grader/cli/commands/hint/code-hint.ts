/** The first hint about a violation: more of the student's code that led up to it. */
import { BundleError } from '../../../engine/loader/bundle-submission.ts';
import { rankSuspects } from '../../../engine/recording/rank-suspects.ts';
import { SavedFailureError } from '../../../engine/saved/failure-format.ts';
import { describeNoCode } from '../../../formats/text/code-lines.ts';
import { suspectLines } from '../../../formats/text/suspect-lines.ts';
import { wrapText, type TerminalStyle } from '../../../formats/text/terminal-style.ts';
import { replaySavedFailure } from '../../terminal/replay-saved-failure.ts';
import type { StepTopic } from './hint-topic.ts';

export async function codeHintLines(topic: StepTopic, style: TerminalStyle): Promise<string[]> {
  const { lab, scenario, failure, isReported } = topic;
  const { rule, capsule, replay: command = `npm run replay ${scenario}` } = failure ?? {};
  const say = (...texts: string[]): string[] =>
    texts.flatMap((text) => wrapText(text, style.width, '  '));
  const noRun = say(
    "This failure wasn't saved. To see your code in the full run:",
    `${command}${command.includes(' -- ') ? '' : ' --'} --code`,
  );
  if (capsule === undefined) return noRun;
  try {
    const { row, recording, whyNoRecording } = (await replaySavedFailure(capsule, lab, 'proof'))
      .report;
    if (row.verdict === 'pass')
      return say('Your code has changed, and this run now passes. Grade again.');
    const violation = row.failure?.violation;
    if (!violation || violation.rule !== rule) {
      const change = violation ? `breaks ${violation.rule}` : 'ends differently';
      return say(`Your code has changed, and this run now ${change}. Grade again.`);
    }
    if (!recording) return say(describeNoCode(whyNoRecording), `See the full run: ${command}`);
    const { all, others } = rankSuspects(recording, violation);
    return [
      ...suspectLines(isReported ? others : all, style), // A report shows the main function.
      ...say(`More code: npm run replay ${capsule} -- --code`),
    ];
  } catch (error) {
    if (error instanceof SavedFailureError) return noRun;
    if (!(error instanceof BundleError)) throw error;
    return say("Your code has changed, and now can't be run:", ...error.messages.slice(0, 3));
  }
}

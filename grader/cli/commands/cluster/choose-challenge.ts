/** Decides whether a cluster runs its lab's challenge, such as Lab 5's transactions. */
import { formatCommand } from '../../../course/format-command.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import type { Lab, Part } from '../../../labs/index.ts';
import { UsageError } from '../../../util/usage-error.ts';

export type ChallengeFacts = {
  readonly challenge: Part;
  readonly isWritten: boolean;
  /** Whether to run the challenge if it is written, and nothing else decides. */
  readonly isDefault: boolean;
  /** The name in the `--data` folder, if a cluster has used it. */
  readonly storedName: string | undefined;
};

export type ChallengeChoice = {
  /** Undefined if the challenge runs. Otherwise, what the user has to do for it to run. */
  readonly advice: string | undefined;
  /** What to tell the user about the choice. */
  readonly remarks: readonly string[];
};

/** Returns a name such as `lab5d`, or the lab's ID if there is no part. */
export const namePart = (lab: Lab, part: Part | undefined): string =>
  lab.id + (part?.id.toLowerCase() ?? '');

/**
 * A part on the command line decides. Otherwise a `--data` folder keeps its kind, because the
 * challenge's servers store their state in a different form.
 * @throws UsageError if the challenge is requested for a folder that was made without it
 */
export function chooseChallenge(
  { lab, part }: GradeTarget,
  { challenge, isWritten, isDefault, storedName }: ChallengeFacts,
): ChallengeChoice {
  const name = namePart(lab, challenge);
  const isUsual = storedName === undefined ? isWritten && isDefault : storedName === name;
  const isRun = part ? part.id === challenge.id : isUsual;
  const madeWithout = `The --data folder was made without Part ${challenge.id}`;
  if (isRun && storedName === lab.id)
    throw new UsageError(
      `${madeWithout}, whose servers can't read its disks. ` +
        `Choose a different folder for ${name}, or run ${lab.id} to use this one.`,
    );
  if (isRun) {
    const lastRequired = lab.parts.findLast((other) => !other.challenge);
    const without = formatCommand(`cluster ${namePart(lab, lastRequired)}`);
    const optOut = part || storedName ? '' : ` To leave it out: ${without}`;
    const running = `Running with Part ${challenge.id}: ${challenge.title}.${optOut}`;
    return { advice: undefined, remarks: [running] };
  }
  const command = formatCommand(`cluster ${name}`);
  const reference = formatCommand(`cluster ${lab.id}`, '--solution');
  const howTo = isWritten ? `Run ${command}` : `Write it, or try the reference with ${reference}`;
  if (storedName === undefined) return { advice: howTo, remarks: [] };
  const remark = `${madeWithout}. For ${challenge.title}, use a new folder.`;
  return {
    advice: `${madeWithout}, which needs a new folder. ${howTo}`,
    remarks: isWritten && !part ? [remark] : [],
  };
}

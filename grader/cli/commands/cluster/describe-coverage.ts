/** Says how much of a run its verdict covers. */
import type { Millis } from '#harness';
import type { Cutoff, Verdict } from '../../../cluster/judge-run.ts';
import type { StoredCluster } from '../../../cluster/stored-cluster.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import type { ClusterLab, ReadBack } from '../../../kit/cluster-lab.ts';

export type EndedRun = {
  readonly endsAt: Millis;
  /** Set if the traces ended early. */
  readonly cutoff: Cutoff | undefined;
  /** The number of runs in the traces, including this one. */
  readonly runs: number;
  readonly readBack: ReadBack | undefined;
};

function formatTime(ms: Millis): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function describeReadBack({ read, written }: ReadBack): string {
  const keys = formatCount(written, 'written key');
  const done = `Read back ${read.toLocaleString('en')} of the ${keys}.`;
  if (read === written) return done;
  return `${done} The others got no answer, so their values are unchecked.`;
}

const NOT_READ_BACK =
  'The written keys had not been read back by then, so a lost write may have gone unnoticed.';

/** Includes the number of answered calls, because a store that answers none breaks no rule. */
export function describeCoverage(
  { hasRedisPort }: ClusterLab,
  run: EndedRun,
  verdict: Verdict,
): string[] {
  if (verdict.isSkipped) return ['The check was skipped.'];
  const cutoff = verdict.unclaimed ?? run.cutoff;
  const runs = run.runs > 1 ? ` in ${run.runs} runs on this folder` : '';
  const whole = `${formatTime(run.endsAt)}${runs}`;
  const calls = `${formatCount(verdict.answeredCalls, 'call')} answered`;
  const covered = cutoff
    ? `This verdict covers only the first ${formatTime(cutoff.at)} of ${whole}, with ${calls}. ` +
      `Then ${cutoff.why}.`
    : `This verdict covers all ${whole}, with ${calls}.`;
  if (cutoff && hasRedisPort) return [covered, NOT_READ_BACK];
  return run.readBack ? [covered, describeReadBack(run.readBack)] : [covered];
}

export const describeUnchecked = ({ hasCodeChanged }: StoredCluster): string =>
  'The run was not checked, because the rules need every event since the disks were empty, and ' +
  (hasCodeChanged
    ? 'the earlier runs on this folder used different code.'
    : "this folder doesn't have complete traces of its earlier runs.") +
  ' To get a verdict, use a new folder.';

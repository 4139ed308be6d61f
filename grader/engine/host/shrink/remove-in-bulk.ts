/**
 * A coarse first shrinking pass for long runs, where each candidate is expensive. It removes groups
 * of operations and faults from the recorded run. Unlike `ddmin`, it doesn't restart after each
 * success. If a removal renames a datagram, that datagram's faults are updated to match.
 */
import type { Script } from '#harness';
import { DatagramMatcher, type SentDatagrams } from './datagram-matcher.ts';
import { removePieces, splitIntoPieces } from '../../run/script-pieces.ts';
import type { ShrinkTrials } from './shrink-trials.ts';

type FailingRun = { readonly script: Script; readonly sent: SentDatagrams };

const KINDS = ['operations', 'faults', 'datagramFaults'] as const;

/** Returns the script if it still fails. Removals can rename datagrams, so faults are remapped. */
async function tryWithRemapping(
  script: Script,
  previous: SentDatagrams,
  trials: ShrinkTrials,
): Promise<FailingRun | undefined> {
  const matcher = new DatagramMatcher(previous);
  const failing = await trials.tryCandidate(script, matcher.match);
  return failing && { script: matcher.renameDatagrams(failing), sent: matcher.sent };
}

/** Makes one pass, trying to remove each group of `size` adjacent pieces. */
async function sweep(
  run: FailingRun,
  kind: (typeof KINDS)[number],
  size: number,
  trials: ShrinkTrials,
): Promise<FailingRun> {
  let best = run;
  for (let kept = 0; !trials.stopReason;) {
    const pieces = splitIntoPieces(best.script)[kind].slice(kept, kept + size);
    if (pieces.length === 0) break;
    const shorter = await tryWithRemapping(removePieces(best.script, pieces), best.sent, trials);
    if (shorter) best = shorter;
    else kept += size;
  }
  return best;
}

/**
 * Tries to remove all the pieces of one kind at once, then halves, quarters and so on.
 * The three kinds alternate, so that a kind that can't be reduced doesn't use up the budget.
 */
async function sweepAllSizes(run: FailingRun, trials: ShrinkTrials): Promise<FailingRun> {
  let best = run;
  const kindsLeft = new Set(KINDS);
  for (let parts = 1; kindsLeft.size > 0 && !trials.stopReason; parts *= 2)
    for (const kind of kindsLeft) {
      const size = Math.ceil(splitIntoPieces(best.script)[kind].length / parts);
      best = await sweep(best, kind, size, trials);
      if (size <= 1) kindsLeft.delete(kind);
    }
  return best;
}

export async function removeInBulk(script: Script, trials: ShrinkTrials): Promise<Script> {
  let best = await tryWithRemapping(script, new Map(), trials);
  while (best) {
    const shorter = await sweepAllSizes(best, trials);
    if (shorter === best) return best.script;
    best = shorter;
  }
  return script;
}

/** Commands that a whole cluster is to agree on, and clients that ask for more and more. */
import { exponential, type Millis } from '#harness';
import type { AcceptedCommand, RaftStory } from './raft-story.ts';

/** A command that has not been applied by then was perhaps lost with its leader. */
const PATIENCE: Millis = 1000;

/**
 * Proposes to whoever leads until so many servers that are up have applied the command; a new one
 * if the last seems to be lost. Undefined if nothing was agreed on in time.
 */
export async function reachAgreement(
  story: RaftStory,
  count: number = story.serversUp().length,
  within: Millis = 5000,
): Promise<AcceptedCommand | undefined> {
  for (const end = story.now() + within; story.now() < end;) {
    const accepted = await story.proposeToLeader(story.nextCommand(), end - story.now());
    if (!accepted) return undefined;
    const agreed = (): boolean => story.isAppliedBy(accepted.command, count);
    if (await story.until(agreed, Math.min(PATIENCE, end - story.now()))) return accepted;
  }
  return undefined;
}

/** Ends all faults. Every server must catch up with the leader, then apply one more command. */
export async function agreeAfterCalm(story: RaftStory): Promise<void> {
  await story.healCluster();
  // A new command would hide a leader that never repairs an idle follower.
  const applied = story.lastApplied(story.leader() ?? '');
  const hasCaughtUp = (): boolean =>
    story.serversUp().every((id) => story.lastApplied(id) >= applied);
  if (!hasCaughtUp()) await story.until(hasCaughtUp, 2000);
  const accepted = await story.proposeToLeader();
  if (accepted) await story.until(() => story.isApplied(accepted.command), 2000);
}

/** Records a witness once all servers have applied `index`, which may be in the final check. */
export function witnessApplied(story: RaftStory, name: string, index: number): void {
  const check = (): void => story.witness(name, story.isApplied(index, story.serverIds));
  check();
  story.on('probe', check);
}

export type RunningTraffic = { stop(): void };

/**
 * Clients that propose, one after another, with pauses of mean `gap`; now and then to a server that
 * does not lead, or no longer knows that it does not.
 */
export function startTraffic(story: RaftStory, { gap }: { readonly gap: Millis }): RunningTraffic {
  const { dice } = story;
  let stopped = false;
  const ask = async (): Promise<void> => {
    while (!stopped) {
      await story.sleep(exponential(dice.uniform()) * gap);
      const leader = story.leader();
      const at = leader === undefined || dice.chance(0.2) ? dice.pick(story.serverIds) : leader;
      for (let n = dice.integer(1, 3); n > 0 && !stopped; n--) void story.propose(at);
    }
  };
  void ask();
  return { stop: () => void (stopped = true) };
}

/** Waits until then, and tells of how many terms there were leaders. */
export async function countLedTerms(story: RaftStory, until: Millis): Promise<number> {
  const terms = new Set<number>();
  for (let left = 0; left < until; left += 50) {
    await story.sleep(50);
    if (story.leader() !== undefined) terms.add(story.leaderTerm());
  }
  return terms.size;
}

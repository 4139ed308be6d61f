/** Helpers that propose commands and wait for the cluster to apply them. */
import { exponential, type Millis } from '#harness';
import type { AcceptedCommand, RaftStory } from './raft-story.ts';

/** A command that isn't applied within this time may have been lost in a leader change. */
const RETRY_AFTER: Millis = 1000;

/**
 * Proposes a command to the leader and waits until `count` running servers have applied it. Retries
 * with a new command if that takes too long. Returns undefined on timeout.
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
    const what = `${count} servers to apply its latest command`;
    if (await story.until(agreed, Math.min(RETRY_AFTER, end - story.now()), what)) return accepted;
  }
  return undefined;
}

/** Ends all faults. Every server must catch up with the leader, then apply one more command. */
export async function agreeAfterCalm(story: RaftStory): Promise<void> {
  await story.healCluster();
  // Wait before proposing: a new command would mask a leader that never repairs an idle follower.
  const applied = story.lastApplied(story.leader() ?? '');
  const hasCaughtUp = (): boolean =>
    story.serversUp().every((id) => story.lastApplied(id) >= applied);
  if (!hasCaughtUp()) await story.until(hasCaughtUp, 2000);
  const accepted = await story.proposeToLeader();
  if (accepted) await story.until(() => story.isApplied(accepted.command), 2000);
}

/**
 * Records the witness `name` once all servers have applied `index`. Keeps watching after it
 * returns, so this can happen as late as the final check.
 */
export function witnessApplied(story: RaftStory, name: string, index: number): void {
  const check = (): void => story.witness(name, story.isApplied(index, story.serverIds));
  check();
  story.on('probe', check);
}

export type RunningTraffic = { stop(): void };

/**
 * Proposes small batches of commands, `gap` ms apart on average, until stopped. Most go to the
 * leader, and the rest to a random server, which may be a follower or a deposed leader.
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

/** Polls for `until` ms, and returns the number of terms in which it saw a leader. */
export async function countLedTerms(story: RaftStory, until: Millis): Promise<number> {
  const terms = new Set<number>();
  for (let left = 0; left < until; left += 50) {
    await story.sleep(50);
    if (story.leader() !== undefined) terms.add(story.leaderTerm());
  }
  return terms.size;
}

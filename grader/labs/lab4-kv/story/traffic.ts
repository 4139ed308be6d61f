/** Background traffic from clients, and partitions that isolate the leader. */
import type { Millis } from '#harness';
import type { Key, Outcome } from '../../../../labs/lab4-kv/types.ts';
import type { KvStory, StoryCall } from './kv-story.ts';

export type Traffic = {
  /** How many clerks each client uses concurrently. */
  readonly clerks?: number;
  /** The mean delay between a clerk's calls. */
  readonly gap: Millis;
  readonly until: Millis;
  /** How long each call may take. */
  readonly within?: Millis;
  readonly keys?: readonly Key[];
  /** Step D3: the fraction of reads that are session reads. */
  readonly sessionReads?: number;
};

/** Like `runClerks`, but first waits for a leader. */
export async function runTraffic(story: KvStory, traffic: Traffic): Promise<void> {
  // Without a leader, the clerks would only keep retrying.
  await story.waitForLeader();
  await runClerks(story, traffic);
}

/** Has all clients make random calls until `traffic.until`, and waits for the calls to end. */
export async function runClerks(story: KvStory, traffic: Traffic): Promise<void> {
  const { clerks = 1, gap, until, within, keys = ['x'], sessionReads = 0 } = traffic;
  story.trafficEndsAt = Math.max(story.trafficEndsAt, until + 2 * gap);
  /**
   * Randomly turns a read into a session read. Consumes no random number if session reads are off,
   * so that existing seeds give the same runs.
   */
  const drawRead = (options: StoryCall): StoryCall =>
    sessionReads > 0 && story.dice.chance(sessionReads) ? { ...options, read: 'session' } : options;
  const work = async (client: string, clerk: number): Promise<void> => {
    const { dice } = story;
    let known: string | null = null;
    while (story.now() < until) {
      await story.sleep(dice.between(0, 2 * gap));
      const options = { clerk, key: dice.pick(keys), ...(within !== undefined && { within }) };
      const choice = dice.uniform();
      const outcome: Outcome =
        choice < 0.35
          ? await story.append(client, options)
          : choice < 0.6
            ? await story.get(client, drawRead(options))
            : choice < 0.8
              ? await story.put(client, options)
              : await story.cas(client, known, story.nextValue(), options);
      if (outcome.status === 'ok') known = outcome.answer;
    }
  };
  await Promise.all(
    story.clientIds.flatMap((client) =>
      Array.from({ length: clerks }, (_, clerk) => work(client, clerk)),
    ),
  );
}

/**
 * Repeatedly partitions the leader from the other servers but not from the clients, so that a
 * deposed leader keeps getting requests. The delay between partitions lets some writes succeed.
 */
export async function isolateLeaders(story: KvStory, until: Millis): Promise<void> {
  const { dice, nemesis } = story;
  while (story.now() < until - 300) {
    await story.sleep(dice.between(200, 600));
    const leader = await story.waitForLeader();
    await story.sleep(dice.between(50, 400));
    if (leader === undefined || story.now() >= until) continue;
    const groups = [[leader], story.otherServers(leader)] as const;
    nemesis.beginFault({ kind: 'halves', groups }, { for: dice.between(300, 700) });
  }
}

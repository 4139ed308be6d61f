/** Clients that read and write without a pause. */
import type { Millis } from '#harness';
import type { Key, Outcome } from '../../../../labs/lab4-kv/types.ts';
import type { KvStory, StoryCall } from './kv-story.ts';

export type Traffic = {
  /** Each client uses so many of its clerks at the same time. */
  readonly clerks?: number;
  /** The mean pause between two calls of a clerk. */
  readonly gap: Millis;
  readonly until: Millis;
  /** How long each call may take. */
  readonly within?: Millis;
  readonly keys?: readonly Key[];
  /** D3: so many of the reads, as a part of 1, are session reads. */
  readonly sessionReads?: number;
};

/** From the first leader on, all clients call until then. Resolves when the last call has ended. */
export async function runTraffic(story: KvStory, traffic: Traffic): Promise<void> {
  // Before, every clerk would ask every server again and again.
  await story.waitForLeader();
  await runClerks(story, traffic);
}

/** All clients call until then. Resolves when the last call has ended. */
export async function runClerks(story: KvStory, traffic: Traffic): Promise<void> {
  const { clerks = 1, gap, until, within, keys = ['x'], sessionReads = 0 } = traffic;
  story.trafficEndsAt = Math.max(story.trafficEndsAt, until + 2 * gap);
  /** Without session reads nothing is drawn, so that older seeds keep their runs. */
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
 * Cuts leaders off from the other servers, and not from the clients: one that does not know that it
 * is deposed goes on answering. After each cut there is a rest, in which something is written.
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

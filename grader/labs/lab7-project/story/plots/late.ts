/** Stories in which delayed messages arrive at the worst possible time. */
import type { NodeId, Plain } from '#harness';
import { ANSWER_TIME } from '../../../../../labs/lab7-project/types.ts';
import { OVER_128 } from '../../../../kit/wide/index.ts';
import { carries, KEY, type Stage } from '../stage.ts';

/**
 * Starts two writes, on two overlapping majorities, and holds back their messages. The older
 * write's messages are released first.
 * @param meanwhile runs while both writes are stalled
 */
export async function overtakeWrite(stage: Stage, meanwhile?: () => Promise<void>): Promise<void> {
  const { story, client, cast, majority } = stage;
  const sides = [cast.slice(0, majority), cast.slice(-majority).toReversed()];
  const stalled = [];
  for (const side of sides) {
    const [writer = '', value] = [side[0], client.nextValue()];
    // Sometimes stall earlier, because a new leader may send other messages before the value.
    let replies = side === sides[1] && story.dice.chance(0.5) ? majority - 1 : Infinity;
    story.on('deliver', ({ node }) => node === writer && replies--);
    const held = story.nemesis.hold({
      from: writer,
      where: (message, _, to) => to !== writer && (replies <= 0 || carries(message, value)),
    });
    stage.letTalk(side);
    stalled.push({ side, held, call: client.compete(writer, KEY, value) });
    await stage.untilIntercepted(held);
  }
  await stage.restart(cast.slice(-majority, majority));
  if (meanwhile) await meanwhile();
  for (const { side, held, call } of stalled) {
    stage.letTalk(side);
    held.lift();
    held.release();
    await story.waitFor(call, 150);
  }
}

/**
 * Like `overtakeWrite`, but pauses both writers while half a minute passes on the other servers'
 * clocks. Those servers must still keep their promises afterward.
 */
export const overtakePausedWrite = (stage: Stage): Promise<void> =>
  overtakeWrite(stage, async () => {
    const { story, cast } = stage;
    const faults = cast.map((node) =>
      node === cast[0] || node === cast.at(-1)
        ? story.nemesis.pause(node)
        : story.nemesis.beginFault({ kind: 'skew', node, rate: 10 }),
    );
    await story.sleep(3000);
    for (const fault of faults) fault.end();
  });

/**
 * Starts two concurrent writes on one or two servers, and delays their messages so that the two
 * halves of the cluster receive them in opposite orders.
 */
export const raceTwoWrites =
  (writers: 1 | 2) =>
  async ({ story, client, cast }: Stage): Promise<void> => {
    const [first, second] = [client.nextValue(), client.nextValue()];
    const early = cast.slice(-Math.floor(cast.length / 2));
    const isLate = (message: Plain, _: NodeId, to: NodeId): boolean =>
      carries(message, early.includes(to) ? second : first);
    story.nemesis.delay({ where: isLate }, 20);
    const calls = [
      client.write(cast[0], KEY, first),
      client.write(cast[writers === 1 ? 0 : 1], KEY, second),
    ];
    await story.waitFor(Promise.all(calls));
    await story.sleep(50);
    for (const node of cast) await story.waitFor(client.read(node, KEY), 500);
  };

/**
 * Makes several calls on a server while all of its messages are dropped, even those to itself. Then
 * reconnects it over a network that loses and reorders messages.
 */
export async function crowdOneServer({ story, client, cast }: Stage): Promise<void> {
  const { dice, nemesis } = story;
  const crowded = dice.pick(cast.slice(1));
  const deafness = nemesis.drop({ where: (_, from, to) => from === crowded || to === crowded });
  const calls = Array.from({ length: 4 }, () => client.compete(crowded, KEY));
  await story.waitUntil(() => false, 1000);
  deafness.lift();
  const later = { kind: 'exponential', min: 0, mean: 80 } as const;
  nemesis.setDials({ loss: 0.2, reorder: { part: 0.7, later } });
  await story.waitFor(Promise.all(calls));
}

/**
 * Holds the replies to a call while the other servers write, and delivers them just after the
 * called server sends a new request.
 */
export async function deliverOldReplies(stage: Stage): Promise<void> {
  const { story, client, cast } = stage;
  const { dice, nemesis } = story;
  const [deaf = '', ...others] = dice.shuffled(cast);
  const [isAnswered, isWrite] = [dice.chance(0.3), dice.chance(0.7)];
  const filter = { from: others, to: deaf };
  const old = isAnswered ? nemesis.holdCopy(filter) : nemesis.hold(filter);
  void (isWrite ? client.write(deaf, KEY) : client.read(deaf, KEY));
  // For slow programs, sometimes make one call instead of three, so the held replies don't expire.
  const isHurried = story.pace > 1000 && dice.chance(0.5);
  if (isHurried) void story.sleep(50).then(() => client.write(dice.pick(others), KEY));
  await story.waitUntil(() => old.count > 0, 30);
  await story.sleep(30);
  old.lift();
  stage.letTalk(others);
  if (isHurried) await story.sleep(50);
  else
    for (const call of ['read', 'write', 'read'] as const)
      await story.waitFor(client[call](dice.pick(others), KEY));
  if (dice.chance(0.7)) await stage.restart([deaf]);
  stage.letTalk(cast);
  // Messages that are sent at the same instant count as one burst.
  let [bursts, lastAt] = [dice.integer(1, 3), -1];
  story.on('send', ({ node, at }) => {
    if (node !== deaf || at === lastAt) return;
    lastAt = at;
    if (--bursts === 0) void story.sleep(0).then(() => old.release());
  });
  if (story.isBusy(deaf) && dice.chance(0.7))
    await story.waitUntil(() => !story.isBusy(deaf), ANSWER_TIME);
  await story.waitFor(client.read(deaf, KEY));
}

/** Delivers duplicates of old messages after a write, then reads from a different majority. */
export async function deliverOldCopies(stage: Stage): Promise<void> {
  const { story, client, cast, majority } = stage;
  const [first, ...followers] = cast.slice(0, majority) as [NodeId, ...NodeId[]];
  stage.letTalk([first, ...followers]);
  const copies = story.nemesis.holdCopy({ from: first, to: followers });
  await story.waitFor(story.dice.chance(0.5) ? client.read(first, KEY) : client.write(first, KEY));
  copies.lift();
  await story.waitFor(client.write(first, KEY));
  copies.release();
  await story.sleep(5);
  const others = stage.letMajorityTalk(cast.slice(majority), [first]);
  await story.waitFor(client.read(story.dice.pick(others), KEY));
}

/** Delivers duplicates of a write's messages after the same server's next write. */
export async function repeatOldRequest(stage: Stage): Promise<void> {
  const { story, client, cast } = stage;
  const [writer, value] = [story.dice.pick(cast), client.nextValue()];
  const copies = story.nemesis.holdCopy({ where: (message) => carries(message, value) });
  await story.waitFor(client.overwrite(writer, KEY, value));
  copies.lift();
  // A program may lose its deduplication state after a restart, many calls, or a long time.
  await stage.restart(story.dice.pick([[cast[0]], cast]));
  const gap = client.workload === 'store' ? story.dice.pick([0, 0, 0, 'calls', 'time']) : 0;
  for (let i = 0; gap === 'calls' && i < OVER_128 && !story.isBusy(writer); i++)
    await story.waitFor(client.overwrite(writer, `k${i % 10}`));
  if (gap === 'time') await story.sleep(70_000);
  await story.waitFor(client.overwrite(writer, KEY));
  copies.release();
  await story.sleep(500 + story.pace);
  await story.waitFor(client.read(writer, KEY));
}

/**
 * Two servers miss a write. One of them starts a read that reaches only the other stale server, and
 * is then connected to a majority.
 */
export async function hearOneStraggler(stage: Stage): Promise<void> {
  const { story, client, cast } = stage;
  const drawn = story.dice.shuffled(cast);
  // Sort the servers, because most programs break ties between first attempts by server ID.
  const [writer = '', caller = '', straggler = ''] = drawn.slice(0, 3).toSorted();
  stage.letTalk([writer, ...drawn.slice(3)]);
  await story.waitFor(client.write(writer, KEY));
  void client.read(straggler, KEY);
  await story.sleep(5);
  // The calls may be slow to start, so connect the two servers only once the caller sends.
  let hasBegun = false;
  story.on('send', ({ node }) => {
    if (node === caller && !hasBegun) stage.letTalk([caller, straggler]);
    hasBegun ||= node === caller;
  });
  let replies = story.dice.pick([1, 1, 2]);
  story.on('deliver', ({ node, from }) => {
    if (hasBegun && node === caller && from !== caller && --replies === 0)
      stage.letMajorityTalk([caller], [straggler]);
  });
  await story.waitFor(client.read(caller, KEY), 1000);
}

/** Blocks a call for a minute or two. It must neither give up nor back off past the deadline. */
export async function outlastOutage(stage: Stage): Promise<void> {
  const { story, client, cast } = stage;
  stage.letTalk(cast.slice(1));
  void client.write(cast[0], KEY);
  await story.sleep(60_000);
  // End the outage right after a retry, to maximize the wait for the next one.
  let hasTried = false;
  story.on('send', ({ node }) => (hasTried ||= node === cast[0]));
  await story.until(() => hasTried, 70_000);
}

import { expect, test } from 'vitest';
import {
  createDice,
  defaultMessageName,
  Recorder,
  Replayer,
  unreliableLink,
  type MatchDatagram,
  type Script,
} from '#harness';
import { DatagramMatcher } from '../../../../engine/host/shrink/datagram-matcher.ts';
import { removePieces, splitIntoPieces } from '../../../../engine/run/script-pieces.ts';
import { Story } from '../../../../kit/story.ts';
import { bootNode, TestRun } from '../../../support/harness/worlds.ts';

const CALLS = 20;
const SEEDS = Array.from({ length: 10 }, (_, i) => `match ${i}`);

/** A node that sends pings and answers them. A ping's name doesn't say which call it belongs to. */
const pinger = bootNode((env) => {
  env.net.receive((message, from) => {
    const { kind, call } = message as { kind: string; call: number };
    env.trace(`${kind} of call ${call}`);
    if (kind === 'ping') env.net.send(from, { kind: 'pong', call });
  });
  return { ping: (call) => (env.net.send('b', { kind: 'ping', call: call ?? null }), null) };
});

/**
 * Records independent calls on a lossy network. Some pongs repeat, and some pings cause a pause.
 */
async function recordCalls(seed: string): Promise<Script> {
  const run = new TestRun({ seed, network: { ...unreliableLink, loss: 0.3, duplication: 0.3 } });
  const recorder = new Recorder(run.world, defaultMessageName);
  const story = new Story(run.world, {});
  await run.story(async (world) => {
    run.start({ a: pinger, b: pinger });
    story.on('deliver', ({ node }) => {
      if (node === 'b' && story.dice.chance(0.3))
        story.nemesis.beginFault({ kind: 'pause', node: 'a' }, { for: 30 });
    });
    for (let call = 0; call < CALLS; call++) {
      await story.sleep(200);
      const copies = story.nemesis.holdCopy({ kind: 'pong', times: call % 2 });
      void world.invoke('a', 'ping', call);
      await story.sleep(100);
      copies.lift();
      copies.release();
    }
    await story.sleep(200);
  });
  return recorder.script;
}

async function replay({ seed, network, ...script }: Script, match?: MatchDatagram) {
  const run = new TestRun({ seed, network });
  void new Replayer(run.world, script, defaultMessageName, () => pinger, match);
  const { digest } = await run.world.runScheduled();
  return { said: run.said, digest };
}

test.each(SEEDS)('%s: without some calls, the others happen exactly as before', async (seed) => {
  const script = await recordCalls(seed);
  const first = new DatagramMatcher(new Map());
  const whole = await replay(script, first.match);
  expect(whole).toEqual(await replay(script));

  const dice = createDice(seed, 'removed');
  const isRemoved = Array.from({ length: CALLS }, (_, call) => call < 3 || dice.chance(0.5));
  const pieces = splitIntoPieces(script).operations.filter((_, call) => isRemoved[call]);
  const shorter = removePieces(script, pieces);
  const expected = whole.said.filter((line) => !isRemoved[Number(line.split(' ').at(-1))]);
  const matcher = new DatagramMatcher(first.sent);
  const matched = await replay(shorter, matcher.match);
  expect(matched.said).toEqual(expected);
  // Without the matcher, recorded drops and delays are applied to the wrong datagrams.
  expect((await replay(shorter)).said).not.toEqual(expected);
  // Once the datagrams are renamed, as in a saved failure, the script replays without a matcher.
  expect(await replay(matcher.renameDatagrams(shorter))).toEqual(matched);
});

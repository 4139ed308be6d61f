import { expect, test } from 'vitest';
import { MAX_RPC, type Plain, type World } from '#harness';
import { exactLink, bootNode, TestRun, type TestEnv } from '../../support/harness/worlds.ts';

/** A node that requests a string of a given length, and traces small datagrams. */
const asker = bootNode((env: TestEnv) => {
  env.net.receive((message) => {
    if (message === 'small') env.trace('small');
  });
  return {
    ask: async (length: number, timeout = 7000) => {
      const from = env.now();
      const reply = await env.rpc.call('n2', 'fetch', { length }, { timeout });
      const text = (reply as { data: string } | undefined)?.data;
      env.trace(`${text?.length ?? 'nothing'} after ${env.now() - from}`);
    },
  };
});

const holder = bootNode((env: TestEnv) => {
  env.rpc.handle('fetch', (args) => {
    const { length } = args as { length: number };
    return { found: true, data: 'x'.repeat(length) };
  });
  return { send: (message: Plain) => env.net.send('n1', message) };
});

const pair = (options = {}) => new TestRun(options).start({ n1: asker, n2: holder });
const TEN_MB = 10_000_000;

test('a 10 MB message arrives with its last byte and delays later messages', async () => {
  const run = pair();
  await run.story(async (world) => {
    void world.invoke('n1', 'ask', TEN_MB);
    await world.sleep(10);
    void world.invoke('n2', 'send', 'small');
    await world.sleep(200);
    void world.invoke('n2', 'send', 'small');
    await world.sleep(10);
  });
  // 80 ms at 125 MB a second, and 1 ms each way.
  expect(run.said).toEqual(['82.001 n1 10000000 after 82.001', '82.001 n1 small', '211 n1 small']);
});

test('a large message uses the bandwidth of its link, if one is set', async () => {
  const run = pair({ network: { ...exactLink, bandwidth: 10e6 } });
  await run.story((world) => world.invoke('n1', 'ask', TEN_MB));
  const [said] = run.of('say');
  expect(said?.at).toBeCloseTo(1000 + 2, 0);
});

test('a call whose timeout is shorter than the transfer gives undefined', async () => {
  const run = pair();
  await run.story(async (world) => {
    await world.invoke('n1', 'ask', TEN_MB, 50);
    await world.sleep(100);
  });
  expect(run.said).toEqual(['50 n1 nothing after 50']);
  expect(run.of('deliver').at(-1)).toMatchObject({ node: 'n1', late: true });
});

test.each(['n1', 'n2'])('a crash of %s within the transfer loses the message', async (crashes) => {
  const run = pair();
  const transfer = async (world: World): Promise<void> => {
    void world.invoke('n1', 'ask', TEN_MB, 200);
    await world.sleep(40);
    world.crash(crashes);
    world.startNode(crashes);
    await world.sleep(300);
  };
  await run.story(transfer);
  expect(run.of('drop')).toMatchObject([{ from: 'n2', to: 'n1', why: 'disconnected' }]);
  expect(run.of('deliver').filter(({ node }) => node === 'n1')).toEqual([]);
});

test('a message over 16 MB is rejected with the path of the large field', async () => {
  const run = pair();
  const end = await run.runToEnd((world) => world.invoke('n1', 'ask', 17_000_000));
  expect(end.end).toBe('stopped');
  expect(run.of('bug')[0]?.error.message).toBe(
    `fetch.reply.data is over the message size limit of ${MAX_RPC} bytes. ` +
      'All fields count. Does one keep growing? Split a message only if the protocol allows it.',
  );
});

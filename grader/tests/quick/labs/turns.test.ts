import { expect, test } from 'vitest';
import { defineScenario as defineKvScenario } from '#kit/lab4';
import { defineScenario as defineShardScenario } from '#kit/lab5';
import { solutionEntry } from '../../../course/paths.ts';
import type { OwnTest } from '../../../kit/own-test.ts';
import { findLab, runScenario } from '../../../labs/run-scenario.ts';

/** Runs a story on the solution, and lists a method's invocations and returns in order. */
async function listCalls(lab: string, method: string, story: OwnTest) {
  const { run, events } = await runScenario(story, { lab, entry: solutionEntry(findLab(lab)) });
  expect(run.violation).toBeUndefined();
  return events.flatMap((event) =>
    'method' in event && event.method === method ? [`${event.type} ${event.node}`] : [],
  );
}

test('each clerk gets one call at a time, without blocking other clerks', async () => {
  const story = defineKvScenario({
    title: 'three calls of two clients at once',
    async run(kv) {
      kv.startServers(3);
      kv.startClients(['c1', 'c2']);
      await Promise.all([kv.put('c1'), kv.put('c1'), kv.put('c2')]);
    },
  });
  const calls = await listCalls('lab4', 'call', story);
  expect(calls.slice(0, 2)).toEqual(['invoke c1', 'invoke c2']);
  expect(calls.filter((one) => one.endsWith('c1'))).toEqual([
    'invoke c1',
    'return c1',
    'invoke c1',
    'return c1',
  ]);
});

test("a call lost in a crash doesn't block calls after the restart", async () => {
  const story = defineKvScenario({
    title: 'a client crashes in a call',
    async run(kv) {
      kv.startServers(3);
      kv.startClients(['c1']);
      void kv.put('c1');
      await kv.sleep(1);
      kv.crash('c1');
      kv.restart('c1');
      await kv.put('c1');
    },
  });
  expect(await listCalls('lab4', 'call', story)).toEqual(['invoke c1', 'invoke c1', 'return c1']);
});

test('a controller gets one change at a time, even if the story stops waiting', async () => {
  const story = defineShardScenario({
    title: 'the directory is down for longer than a story waits',
    async run(shards) {
      shards.startCluster({ groups: 2 });
      shards.nemesis.crash('s1', { for: 35_000 });
      await shards.join(['g1']);
      await shards.join(['g2']);
    },
  });
  expect(await listCalls('lab5', 'change', story)).toEqual([
    'invoke k1',
    'return k1',
    'invoke k1',
    'return k1',
  ]);
});

import { expect, test } from 'vitest';
import { cluster } from '../../../labs/lab7-project/cluster.ts';

/** Runs one round of the demo on fake servers, whose state is either shared or separate. */
function runRound(part: string, isShared: boolean): Promise<string[]> {
  const said: string[] = [];
  let isOver = false;
  const copies = new Map<string, unknown>();
  async function invoke(node: string, method: string, ...args: unknown[]) {
    const owner = isShared ? '' : node;
    const found = copies.get(owner) ?? null;
    if (method === 'put' || (method !== 'get' && found === null)) copies.set(owner, args.at(-1));
    return method === 'propose' ? copies.get(owner) : found;
  }
  return new Promise((resolve) => {
    const sleep = () => new Promise((wake) => isOver || setImmediate(wake));
    const show = () => {
      isOver = true;
      resolve([...said]);
    };
    const user = { invoke, sleep, show, say: (line: string) => said.push(line) };
    void cluster.runDemo(user, cluster.planNodes(3, part));
  });
}

test.each([
  ['A', 'linearizable'],
  ['B', 'agreement'],
  ['C', 'linearizable'],
])("the Lab 7%s cluster reports servers that don't replicate", async (part, rule) => {
  expect(await runRound(part, false)).toEqual([expect.stringMatching(`^✗ ${rule}: .*n\\d `)]);
  expect(await runRound(part, true)).toEqual([]);
});

import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import { listSequences } from './enumerate.ts';
import { formatList, parseList, readProblem } from './read-problem.ts';
import { compileProgram, simulate } from './simulate.ts';

const { question, answer } = readProblem(3);
const [TEXT] = question.intro.find(/the text is `(\w+)`/);
const BUGGY = question.intro.program;
const FIXED = BUGGY.slice(0, BUGGY.indexOf('env.rpc')) + answer.e.program;

/**
 * Sends chunks to the server from the exam problem. If `crashAfter` is set, the server crashes
 * after that many saves.
 */
async function upload(code: string, arrivals: string, crashAfter?: number, seed = '1') {
  const server = compileProgram(`${code}; return { keys: () => [...waiting.keys()].sort() };`);
  const replies: Plain[] = [];
  let waiting: number[] = [];
  const run = await simulate(
    ['server', 'client'],
    (env) =>
      env.id === 'server'
        ? server(env)
        : { send: (seq: number) => env.rpc.call('server', 'Chunk', { seq, data: TEXT[seq - 1] }) },
    async (world) => {
      const crash = { kind: 'crash', node: 'server' } as const;
      if (crashAfter)
        world.schedulePlan([
          { ...crash, id: 'crash', for: 1, when: { event: 'durable', nth: crashAfter } },
        ]);
      for (const step of parseList(arrivals)) {
        if (step === 'restart') world.beginFault(crash, { for: 1 });
        else replies.push(await world.invoke('client', 'send', Number(step)));
        await world.sleep(10);
      }
      waiting = (await world.invoke('server', 'keys')) as number[];
    },
    { seed },
  );
  return { text: (run.world.cellsOnDisk('server').text ?? '') as string, replies, waiting };
}

test('(a) the final state', async () => {
  const { text, waiting } = await upload(BUGGY, question.a.inlineCode[0]);
  expect(answer.a.bold).toEqual([text, formatList(waiting)]);
});

test('(b) one reply covers all chunks, but nothing is saved', async () => {
  const { text, replies } = await upload(BUGGY, answer.b.inlineCode[0]);
  expect([text, replies]).toEqual(['', [TEXT.length]]);
  expect(answer.b.bold.map(Number)).toEqual(replies);
});

test('(c) each chunk is acknowledged, but the text is incomplete', async () => {
  const { text, replies } = await upload(BUGGY, answer.c.inlineCode[0]);
  expect(new Set(replies).size).toBe(TEXT.length);
  expect(answer.c.bold).toEqual([text === TEXT ? 'No' : 'Yes', text]);
});

test('(d) a crash between the saves repeats chunks', async () => {
  const [before, after] = answer.d.find(/sees `(.*?)`/);
  // Each chunk that arrives early causes one save of `next`.
  const saves = parseList(before).length - 1 + Number(answer.d.bold[0]);
  // Try several seeds, because the interrupted save may or may not reach the disk.
  const texts = new Set<string>();
  for (const seed of '12345678')
    texts.add((await upload(BUGGY, `${before}, ${after}`, saves, seed)).text);
  expect(texts).toEqual(new Set([answer.d.find(/text `(\w+)`/)[0], question.d.inlineCode[0]]));
});

test('(e) the fix survives duplicates, reordering and a crash after any save', async () => {
  expect(await upload(FIXED, '4, 3, 2, 1')).toMatchObject({ text: TEXT, replies: [0, 0, 0, 4] });
  for (const arrivals of listSequences([1, 2, 4], 3))
    for (const crashAfter of [1, 2, 3])
      expect(
        await upload(FIXED, formatList([...arrivals, 1, 2, 3, 4, 1]), crashAfter),
      ).toMatchObject({ text: TEXT, waiting: [] });
});

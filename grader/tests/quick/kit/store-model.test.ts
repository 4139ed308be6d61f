/** Tests `checkLinearizable` on a store whose appends overlap, and return nothing. */
import { expect, test } from 'vitest';
import { checkModel, createDice } from '#harness';
import { checkDeadline, checkLinearizable, createStoreModel, defineKit } from '#kit/lab';
import { runOnce } from '../../../engine/run/run.ts';
import type { StoreModel } from '../../../kit/new-lab/store-model.ts';
import { completeScenario } from '../../../kit/scenario.ts';

const CLIENTS = ['c1', 'c2', 'c3'];

type Bug = 'repeats' | 'loses' | 'returns a number' | 'never reads';

const createStore = (bug?: Bug) => () => ({
  start(env) {
    const values = new Map<string, string>();
    env.rpc.handle('append', ([key, text]) => {
      const times = text === 'c2.4 ' ? ({ repeats: 2, loses: 0 }[bug] ?? 1) : 1;
      values.set(key, (values.get(key) ?? '') + text.repeat(times));
      return true;
    });
    env.rpc.handle('get', (key) => (bug === 'returns a number' ? 7 : (values.get(key) ?? '')));
    return {
      append: async (...args) => void (await env.rpc.call('s', 'append', args)),
      get: (key) => (bug === 'never reads' ? env.sleep(1e6) : env.rpc.call('s', 'get', key)),
    };
  },
});

async function appendAndRead(model, bug?: Bug) {
  const keyOf = ({ args }) => args[0];
  const rules = [checkLinearizable(model, { id: 'in-order', keyOf }), checkDeadline(1000)];
  const { kit, defineScenario } = defineKit({ rules });
  const run = async (story) => {
    story.startNodes(['s', ...CLIENTS]);
    const append = async (client: string) => {
      for (let i = 0; i < 10; i++) await story.call(client, 'append', 'k', `${client}.${i} `);
    };
    await Promise.all(CLIENTS.map(append));
    await story.call('c1', 'get', 'k');
    await story.call('c1', 'get', 'other');
  };
  const scenario = completeScenario(defineScenario({ title: '', steps: ['A1'], run }));
  return runOnce({ kit, scenario, program: createStore(bug), seed: 'a' });
}

const STORE = createStoreModel({ missing: '' });

test.each([
  [undefined, 'pass'],
  ['repeats', 'in-order'],
  ['loses', 'in-order'],
  ['returns a number', 'in-order'],
  ['never reads', 'returns-in-time'],
] as const)('the store model judges thirty appends: %s gives %s', async (bug, expected) => {
  const { violation, verdict } = await appendAndRead(STORE, bug);
  expect(violation?.rule ?? verdict).toBe(expected);
});

const TEXT = { initial: '', step: STORE.step.bind(STORE) };

test("an author's own model of appends passes a correct store", async () => {
  expect(await appendAndRead(TEXT)).toMatchObject({ verdict: 'pass' });
});

test.each(['repeats', 'never reads'] as const)(
  'a search that is too large gives up, and says what to change: %s',
  async (bug) => {
    const { verdict, error } = await appendAndRead(TEXT, bug);
    expect(verdict).toBe('broken');
    expect(error).toMatch(/the rule in-order gave up on 3\d calls.*use createStoreModel/);
  },
);

test("a call that the store model doesn't know is the author's error", async () => {
  const { verdict, error } = await appendAndRead(createStoreModel({ parse: () => undefined }));
  expect([verdict, error]).toEqual(['broken', expect.stringContaining('but not append("k"')]);
});

test.each([null, '', 'none'])(
  'the fast check agrees with the search if missing is %j',
  (missing) => {
    const model = createStoreModel({ missing }) as StoreModel;
    const dice = createDice('histories', 'test');
    const statuses = Array.from({ length: 1000 }, () => {
      const history = Array.from({ length: 4 }, (_, i) => {
        const method = dice.pick(['get', 'get', 'put', 'append']);
        const value = dice.pick(method === 'append' ? ['', 'a', 'b'] : [missing, '', 'a', 'ab', 1]);
        const input = { node: 'c', method, args: ['k', value] };
        const operation = { client: `c${i}`, input, call: i, return: Infinity };
        const output = method === 'get' ? value : null;
        return dice.chance(0.2)
          ? operation
          : { ...operation, output, return: i + dice.integer(0, 2) };
      });
      const { status } = checkModel(model, history);
      expect(model.check(history).status, JSON.stringify(history)).toBe(status);
      return status;
    });
    expect(new Set(statuses)).toEqual(new Set(['yes', 'no']));
  },
);

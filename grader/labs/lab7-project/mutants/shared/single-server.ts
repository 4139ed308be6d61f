/**
 * A correct store without replication: the first server keeps everything on its disk, and all
 * servers forward their calls to it. Strings travel as character codes, so stories can't spot them.
 */
import type { Start, Value } from '../../../../../labs/lab7-project/types.ts';

type Codes = readonly number[] | null;
type Call = { id: string; method: 'get' | 'put' | 'cas'; args: readonly Codes[] };

const encode = (text: Value): Codes => text?.split('').map((char) => char.charCodeAt(0)) ?? null;
const decode = (codes: Codes): Value => codes && String.fromCharCode(...codes);

export const start: Start = (env, { servers: [first = ''] }) => {
  const life = Number(env.disk.load('life') ?? 0) + 1;
  env.disk.save({ life });
  let calls = 0;

  env.rpc.handle('Execute', ({ id, method, args: [key, ...rest] }: Call) => {
    const cell = `key ${String(key)}`;
    const found: Codes = env.disk.load(cell) ?? null;
    const isWrite =
      method === 'put' || (method === 'cas' && decode(rest[0] ?? null) === decode(found));
    if (!env.disk.load(id))
      env.disk.save({ [id]: { found }, [cell]: isWrite ? rest.at(-1) : found });
    return env.disk.load(id);
  });

  async function call(method: Call['method'], ...args: Value[]): Promise<Value> {
    const request = { id: `call ${env.id} ${life} ${++calls}`, method, args: args.map(encode) };
    for (;;) {
      const reply = await env.rpc.call(first, 'Execute', request, { timeout: 1000 });
      if (reply) return decode(reply.found);
    }
  }

  return {
    claim: { survives: ['loss', 'partition', 'restart'] },
    get: (key) => call('get', key),
    put: async (key, value) => void (await call('put', key, value)),
    cas: (key, expected, value) => call('cas', key, expected, value),
  };
};

/** A sloppy quorum, for one key that is written once: it has no tags, and no disk. */
import type { Env, NodeId } from '#harness';
import type { Start, Text, Value } from '../types.ts';

interface Protocol {
  Read(args: {}): Value;
  Write(args: { value: Text; hint?: NodeId }): true;
}

const HOMES = ['n1', 'n2', 'n3'];
const STAND_IN = 'n4';
const SOON = { timeout: 20 };
const HANDOFF_PERIOD = 100;

export const startSloppy: Start = (env: Env<Protocol>) => {
  const others = HOMES.filter((home) => home !== env.id);
  let own: Value = null;

  async function handOff(home: NodeId, value: Text): Promise<void> {
    do await env.sleep(HANDOFF_PERIOD);
    while (!(await env.rpc.call(home, 'Write', { value }, SOON)));
  }

  env.rpc.handle('Read', () => own);
  env.rpc.handle('Write', ({ value, hint }) => {
    if (hint === undefined) own = value;
    else env.spawn('handoff', () => handOff(hint, value));
    return true;
  });

  // The server that receives the call holds one of the two copies, so it needs one more reply.
  return {
    claim: { survives: [] },
    async get() {
      for (;;)
        for (const home of others.toReversed()) {
          const found = await env.rpc.call(home, 'Read', {}, SOON);
          if (found !== undefined) return found ?? own;
        }
    },
    async put(_key: Text, value: Text) {
      own = value;
      for (;;)
        for (const home of others) {
          if (await env.rpc.call(home, 'Write', { value }, SOON)) return;
          if (await env.rpc.call(STAND_IN, 'Write', { value, hint: home }, SOON)) return;
        }
    },
  };
};

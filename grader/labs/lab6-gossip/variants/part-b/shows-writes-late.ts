/**
 * Spends most of the 30 seconds on a single hop. It passes writes on promptly, but shows another
 * replica's write only after a long delay.
 */
import type { Env, Millis, NodeId } from '#harness';
import type { Replica, Start, Token } from '../../../../../labs/lab6-gossip/types.ts';
import { Copy, type Vector, type Write } from '../../../../../solutions/lab6-gossip/merge.ts';

type Cells = Record<`write-${number}`, Write>;
type Message = { readonly vector: Vector } | { readonly writes: readonly Write[] };

/** Four hops take at most 4 * 1.2 s, so a write is shown within 30 s. */
const DELAY: Millis = 24_000;

function createReplica(env: Env<{}, Cells>, replicas: readonly NodeId[]): Replica {
  const me = replicas.indexOf(env.id);
  const peers = replicas.filter((id) => id !== env.id);
  const copy = new Copy();
  /** The writes that have arrived, in causal order, and their number per origin. */
  const arrived: Write[] = [];
  const received = replicas.map(() => 0);
  const shown = replicas.map(() => 0);
  const held: { write: Write; until: Millis }[] = [];
  let cells = 0;
  const covers = (a: Vector, b: Vector): boolean => b.every((n, i) => n <= (a[i] ?? 0));

  function note(write: Write): void {
    arrived.push(write);
    received[write.origin] = write.number;
  }

  function apply(write: Write): void {
    copy.apply(write);
    shown[write.origin] = write.number;
    cells++;
  }

  function show(write: Write): void {
    env.disk.save({ [`write-${cells}`]: write });
    apply(write);
  }

  for (let saved = env.disk.load('write-0'); saved; saved = env.disk.load(`write-${cells}`)) {
    note(saved);
    apply(saved);
  }

  env.net.receive((data, from) => {
    const message = data as Message;
    if ('vector' in message) {
      const writes = arrived.filter((one) => one.number > (message.vector[one.origin] ?? 0));
      if (writes.length > 0) env.net.send(from, { writes });
      return;
    }
    for (const write of message.writes) {
      if (write.number <= (received[write.origin] ?? 0) || !covers(received, write.after)) continue;
      note(write);
      held.push({ write, until: env.now() + DELAY });
    }
  });

  env.spawn('gossip', async () => {
    for (;;) {
      for (const peer of peers) {
        await env.sleep(250);
        env.net.send(peer, { vector: [...received] });
        for (let next = held[0]; next && next.until <= env.now(); next = held[0]) {
          held.shift();
          show(next.write);
        }
      }
    }
  });

  const canServe = (token: Token): boolean => token === null || covers(shown, token as Vector);
  return {
    read: (query, token) =>
      canServe(token) ? { found: copy.find(query), token: [...shown] } : 'not-yet',
    write(change, token) {
      if (!canServe(token)) return 'not-yet';
      const number = (shown[me] ?? 0) + 1;
      const ends = copy.findSuperseded(change);
      const write = { origin: me, number, change, ends, after: [...shown] };
      note(write);
      show(write);
      return { token: [...shown] };
    },
  };
}

export const start: Start = (env, { replicas }) => createReplica(env, replicas);

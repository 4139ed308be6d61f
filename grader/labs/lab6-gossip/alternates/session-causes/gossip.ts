/**
 * A replica's message routing and session tokens.
 *
 * On the fast path, writes are broadcast through a relay. The role rotates as the journal grows,
 * which spreads the load. Replicas need not agree on the relay, since each relays whatever it is
 * asked to. In the background, anti-entropy asks each peer in turn for missing writes.
 */
import type { Env, NodeId } from '#harness';
import { isIn, Journal, type Cells } from './journal.ts';
import type { Write } from './merge.ts';
import type { Replica, Token } from '../../../../../labs/lab6-gossip/types.ts';
import { covers, join, prefix, type Vector } from './vector.ts';

const WRITES_PER_DUTY = 64;
const RELAY_WAIT = 120;
const REPAIR_EVERY = 240;
/** Anti-entropy skips writes from this many recent rounds, to give the fast path time. */
const GRACE_ROUNDS = 3;
/** Maximum JSON length of a batch. Even at 3 bytes per UTF-16 unit, it fits in a datagram. */
const PARCEL_LENGTH = 20_000;

type Message =
  | { readonly kind: 'relay' | 'writes'; readonly writes: readonly Write[] }
  | { readonly kind: 'have'; readonly have: Vector };

type Node = Env<{}, Cells>;

function parcels(writes: readonly Write[]): Write[][] {
  const all: Write[][] = [];
  let room = 0;
  for (const write of writes) {
    const length = JSON.stringify(write).length + 1;
    if (length > room) {
      all.push([]);
      room = PARCEL_LENGTH;
    }
    all.at(-1)?.push(write);
    room -= length;
  }
  return all;
}

function sendWrites(env: Node, peers: readonly NodeId[], all: readonly Write[]): void {
  for (const writes of parcels(all)) {
    for (const peer of peers) env.net.send(peer, { kind: 'writes', writes });
  }
}

/** Returns a function that collects writes for a moment, and then sends them to all peers. */
function createRelay(env: Node, peers: readonly NodeId[]): (writes: readonly Write[]) => void {
  const batch: Write[] = [];
  return (writes) => {
    const isFirst = batch.length === 0;
    batch.push(...writes);
    if (!isFirst) return;
    env.spawn('relay', async () => {
      await env.sleep(RELAY_WAIT);
      sendWrites(env, peers, batch.splice(0));
    });
  };
}

/** Starts polling the peers round-robin. Returns the handler for their polls. */
function startRepair(
  env: Node,
  peers: readonly NodeId[],
  journal: Journal,
): (peer: NodeId, have: Vector) => void {
  // The journal's length in each recent round, oldest first.
  const lengths: number[] = [journal.writes.length];
  env.spawn('repair', async () => {
    for (let turn = 0; ; turn++) {
      env.net.send(peers[turn % peers.length] ?? '', { kind: 'have', have: journal.copy.have });
      await env.sleep(REPAIR_EVERY);
      lengths.push(journal.writes.length);
      if (lengths.length > GRACE_ROUNDS) lengths.shift();
    }
  });
  return (peer, have) => {
    const overdue = journal.writes.slice(0, lengths[0]).filter((write) => !isIn(have, write));
    sendWrites(env, [peer], overdue);
  };
}

/** Reads a token's version vector, which is built only from the keys that the session has used. */
function seenBy(token: Token): Vector {
  return (token as Vector | null) ?? [];
}

export function createReplica(env: Node, replicas: readonly NodeId[]): Replica {
  const me = replicas.indexOf(env.id);
  const peers = [...replicas.slice(me + 1), ...replicas.slice(0, me)];
  const journal = new Journal(env);
  const { copy } = journal;
  const relay = createRelay(env, peers);
  const repair = startRepair(env, peers, journal);

  env.net.receive((data, from) => {
    const message = data as Message;
    if (message.kind === 'have') return repair(from, message.have);
    journal.offer(message.writes);
    if (message.kind === 'relay') relay(message.writes);
  });

  function announce(write: Write): void {
    const duty = Math.floor(journal.writes.length / WRITES_PER_DUTY) % replicas.length;
    if (duty === me) relay([write]);
    else env.net.send(replicas[duty] ?? '', { kind: 'relay', writes: [write] });
  }

  return {
    read(query, token) {
      const seen = seenBy(token);
      if (!covers(copy.have, seen)) return 'not-yet';
      return { found: copy.find(query), token: join(seen, copy.writesOn(query.key)) };
    },
    write(change, token) {
      const seen = seenBy(token);
      if (!covers(copy.have, seen)) return 'not-yet';
      const write = copy.draft(me, change, seen);
      journal.offer([write]);
      announce(write);
      return { token: join(seen, prefix(me, write.number)) };
    },
  };
}

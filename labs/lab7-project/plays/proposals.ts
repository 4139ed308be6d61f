/** The flawed protocols from notes/problems.md, each for one key. Solve the problems first. */
import type { NodeId } from '#harness';
import type { AnyEnv, Register, Start, Text, Value } from '../types.ts';

const claim = { survives: [] };
const SOON = { timeout: 30 };

async function askUntilAnswered<Reply>(env: AnyEnv, to: NodeId, method: string, args: object) {
  for (;;) {
    const reply = (await env.rpc.call(to, method, args, SOON)) as Reply | undefined;
    if (reply !== undefined) return reply;
  }
}

/** Asks every server, and returns the replies of the first majority. */
const askMajority = <Reply>(env: AnyEnv, all: readonly NodeId[], method: string, args: object) =>
  new Promise<Reply[]>((resolve) => {
    const replies: Reply[] = [];
    for (const to of all)
      env.spawn(method, async () => {
        while (replies.length * 2 <= all.length) {
          const reply = (await env.rpc.call(to, method, args, SOON)) as Reply | undefined;
          if (reply === undefined) continue;
          if (replies.push(reply) * 2 > all.length) resolve([...replies]);
          return;
        }
      });
  });

/** The call gets no answer. */
const stall = (): Promise<never> => new Promise(() => {});

/** n1 is the server. It forgets a call once the client has acknowledged the reply. */
export const startThankful: Start = (env): Register => {
  const executed = new Set<string>();
  let [value, calls]: [Value, number] = [null, 0];
  env.rpc.handle('Put', (put: { id: string; value: Text }) => {
    if (!executed.has(put.id)) value = put.value;
    executed.add(put.id);
    return 'ok';
  });
  env.rpc.handle('Thanks', ({ id }: { id: string }) => (executed.delete(id), 'ok'));
  return {
    claim,
    get: async () => value,
    async put(_key, text) {
      const id = `${env.id}-${++calls}`;
      await askUntilAnswered(env, 'n1', 'Put', { id, value: text });
      await askUntilAnswered(env, 'n1', 'Thanks', { id });
    },
  };
};

type Copy = { time: number; writer: NodeId; value: Value };
const compareCopies = (a: Copy, b: Copy): number =>
  a.time - b.time || (a.writer < b.writer ? -1 : 1);

/** ABD, except that a put skips the query round and takes its tag from the local copy. */
export const startOneRound: Start = (env, { servers }): Register => {
  let own: Copy = { time: 0, writer: '', value: null };
  env.rpc.handle('Read', () => own);
  env.rpc.handle('Store', (copy: Copy) => {
    if (compareCopies(copy, own) > 0) own = copy;
    return 'ok';
  });
  return {
    claim,
    async get() {
      const copies = await askMajority<Copy>(env, servers, 'Read', {});
      const newest = copies.toSorted(compareCopies).at(-1) ?? own;
      await askMajority(env, servers, 'Store', newest);
      return newest.value;
    },
    async put(_key, value) {
      own = { time: own.time + 1, writer: env.id, value };
      await askMajority(env, servers, 'Store', own);
    },
  };
};

/** n1 is the primary, until n2 is asked to write. A get waits for the next reply to a heartbeat. */
export const startNextReply: Start = (env): Register => {
  let [value, isPrimary]: [Value, boolean] = [null, env.id === 'n1'];
  const readers: (() => void)[] = [];
  env.rpc.handle('Heartbeat', () => (isPrimary ? 'refused' : 'ok'));
  async function beat(): Promise<void> {
    for (;;) {
      const reply: unknown = await env.rpc.call('n2', 'Heartbeat', {}, { timeout: 100 });
      if (reply === 'refused') return;
      if (reply === 'ok') for (const answer of readers.splice(0)) answer();
      await env.sleep(50);
    }
  }
  if (isPrimary) env.spawn('heartbeats', beat);
  return {
    claim,
    get: () => new Promise((resolve) => readers.push(() => resolve(value))),
    put: async (_key, text) => void ([value, isPrimary] = [text, true]),
  };
};

/** n1 owns the key and migrates it to n2 at 20 ms. It serves gets until n2 acknowledges. */
export const startGentleMove: Start = (env): Register => {
  let [value, owns, isFrozen]: [Value, boolean, boolean] = [null, env.id === 'n1', false];
  env.rpc.handle('Install', (shard: { value: Value }) => {
    if (!owns) [value, owns] = [shard.value, true];
    return 'ok';
  });
  async function move(): Promise<void> {
    await env.sleep(20);
    isFrozen = true;
    await askUntilAnswered(env, 'n2', 'Install', { value });
    owns = false;
  }
  if (owns) env.spawn('move', move);
  return {
    claim,
    get: async () => (owns ? value : stall()),
    put: async (_key, text) => (owns && !isFrozen ? void (value = text) : stall()),
  };
};

type Vote = { ballot: number; value: Text };

/** Paxos, except that a proposer adopts the most reported value. Each server has one ballot. */
export const startMostVotes: Start = (env, { servers }) => {
  let [promised, vote]: [number, Vote | null] = [0, null];
  env.rpc.handle('Prepare', ({ ballot }: Vote) => {
    if (ballot < promised) return stall();
    promised = ballot;
    return { vote };
  });
  env.rpc.handle('Accept', (next: Vote) => {
    if (next.ballot < promised) return stall();
    [promised, vote] = [next.ballot, next];
    return 'ok';
  });
  const ballot = servers.indexOf(env.id) + 1;
  async function propose(_key: Text, own: Text): Promise<Text> {
    const promises = await askMajority<{ vote: Vote | null }>(env, servers, 'Prepare', { ballot });
    const votes = promises.flatMap((one) => one.vote ?? []);
    const count = ({ value }: Vote): number => votes.filter((one) => one.value === value).length;
    const ranked = votes.toSorted((a, b) => count(b) - count(a) || b.ballot - a.ballot);
    const value = ranked[0]?.value ?? own;
    await askMajority(env, servers, 'Accept', { ballot, value });
    return value;
  }
  return { claim, propose };
};

/** Two-phase commit. n1 coordinates; a participant without a decision asks the other one. */
export const startAskPeers: Start = (env, { servers: [coordinator, ...participants] }) => {
  let state = 'has not voted';
  env.rpc.handle('Prepare', () => (state = 'yes'));
  env.rpc.handle('Decision', (told: { decision: Text }) => (state = told.decision));
  env.rpc.handle('State', () => state);
  const askAll = (method: string, args: object): Promise<unknown[]> =>
    Promise.all(
      participants.filter((to) => to !== env.id).map((to) => env.rpc.call(to, method, args, SOON)),
    );
  async function coordinate(): Promise<Text> {
    const decision = (await askAll('Prepare', {})).every((one) => one === 'yes')
      ? 'commit'
      : 'abort';
    await askAll('Decision', { decision });
    return decision;
  }
  async function finish(): Promise<Text> {
    const states = [...(await askAll('State', {})), state];
    const decision = states.every((one) => one === 'yes') ? 'commit' : undefined;
    return decision ?? ['commit', 'abort'].find((one) => states.includes(one)) ?? stall();
  }
  return { claim, propose: env.id === coordinator ? coordinate : finish };
};

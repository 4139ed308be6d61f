/** Generates background traffic. Each client keeps making calls, and resumes after a restart. */
import { exponential, type Millis, type NodeId } from '#harness';
import type { BankStory } from './bank-story.ts';
import type { DrawnCall } from './wide-calls.ts';

export type TrafficOptions = {
  readonly nodes: readonly NodeId[];
  /** Each call goes to one of these banks, chosen at random. Defaults to `['bank']`. */
  readonly banks?: readonly NodeId[];
  /** The number of clients on each node. */
  readonly clients: number;
  /** The maximum number of concurrent calls per client. Each gets a random limit up to this. */
  readonly open: number;
  /** The mean pause before a call. */
  readonly gap: Millis;
  /** The total number of calls. */
  readonly calls: number;
  /** Returns each call's timeout. By default, calls use `DEADLINE` from types.ts. */
  readonly within?: () => Millis;
  /** Generates each call. The default makes random calls on the accounts alice, bob and carol. */
  readonly drawCall?: () => DrawnCall;
};

export type RunningTraffic = { stop(): void };

const ACCOUNTS = ['alice', 'bob', 'carol'];

function drawOrdinaryCall({ dice }: BankStory): DrawnCall {
  const account = dice.pick(ACCOUNTS);
  const amount = dice.integer(1, 30);
  const method = dice.pick(['deposit', 'deposit', 'transfer', 'setOwner', 'balance'] as const);
  if (method === 'deposit') return { method, args: { account, amount } };
  if (method === 'setOwner') return { method, args: { account, owner: `owner ${amount}` } };
  if (method === 'balance') return { method, args: { account } };
  return { method, args: { from: account, to: dice.pick(ACCOUNTS), amount } };
}

/** Starts making calls in the background, until all have been made or the traffic is stopped. */
export function startTraffic(story: BankStory, options: TrafficOptions): RunningTraffic {
  const { nodes, banks = ['bank'], clients, open, gap, within } = options;
  const { world, dice } = story;
  let left = options.calls;

  /** Makes calls one at a time. A client runs several of these loops to make concurrent calls. */
  const runCallLoop = async (node: NodeId, life: number, client: number): Promise<void> => {
    for (;;) {
      await story.sleepWhileStarted(exponential(dice.uniform()) * gap);
      if (left <= 0 || story.isEnding || world.nodes.get(node)?.life?.number !== life) return;
      left--;
      const to = banks.length > 1 ? dice.pick(banks) : (banks[0] ?? 'bank');
      const callOptions = { client, to, ...(within && { within: within() }) };
      const { method, args } = options.drawCall?.() ?? drawOrdinaryCall(story);
      await story.call(node, method, args, callOptions);
    }
  };
  const begin = (node: NodeId, life: number): void => {
    for (let client = 0; client < clients; client++) {
      const together = dice.integer(1, open);
      for (let i = 0; i < together; i++) void runCallLoop(node, life, client);
    }
  };
  for (const node of nodes) begin(node, world.nodes.get(node)?.life?.number ?? 0);
  story.on('start', ({ node, life }) => {
    if (nodes.includes(node)) begin(node, life);
  });
  return { stop: () => void (left = 0) };
}

/** Applications that call again and again, and begin anew when their node does. */
import { exponential, type Millis, type NodeId } from '#harness';
import type { BankStory } from './bank-story.ts';
import type { DrawnCall } from './wide-calls.ts';

export type TrafficOptions = {
  readonly nodes: readonly NodeId[];
  /** The banks to call, one at a time. By default, only `bank`. */
  readonly banks?: readonly NodeId[];
  /** Clients on each node. */
  readonly clients: number;
  /** The most calls that an application keeps open on one client; how many is drawn for each. */
  readonly open: number;
  /** The mean pause before a call. */
  readonly gap: Millis;
  /** Calls in all. */
  readonly calls: number;
  /** Draws the deadline of a call; that of types.ts unless said. */
  readonly within?: () => Millis;
  /** Draws each call; by default, ordinary calls about three ordinary accounts. */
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

/** Begins at once. Ends when all calls have been made, or when it is stopped. */
export function startTraffic(story: BankStory, options: TrafficOptions): RunningTraffic {
  const { nodes, banks = ['bank'], clients, open, gap, within } = options;
  const { world, dice } = story;
  let left = options.calls;

  /** One after another; so many of these as calls are to be open at once. */
  const callAgainAndAgain = async (node: NodeId, life: number, client: number): Promise<void> => {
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
      for (let i = 0; i < together; i++) void callAgainAndAgain(node, life, client);
    }
  };
  for (const node of nodes) begin(node, world.nodes.get(node)?.life?.number ?? 0);
  story.on('start', ({ node, life }) => {
    if (nodes.includes(node)) begin(node, life);
  });
  return { stop: () => void (left = 0) };
}

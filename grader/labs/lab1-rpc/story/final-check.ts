/**
 * The final check, which runs at the end of a Lab 1 scenario. It makes calls but asserts nothing,
 * because the rules do the checking: `answers-eventually` reports an unanswered call long before it
 * times out, and `results-match-ledger` reports a wrong value.
 */
import type { NodeId } from '#harness';
import { DEADLINE } from '../../../../labs/lab1-rpc/types.ts';
import { lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { MAX_THINK } from './allowed-conditions.ts';
import type { BankStory } from './bank-story.ts';
import { chooseLateFaults } from './setup.ts';
import type { DrawnCall } from './wide-calls.ts';

/** If a node has many clients, only the first few and the last make a call. */
const MAX_CLIENTS = 4;
/**
 * How many payments to resubmit. A sample is enough, because `paid-once` already checks every save
 * for lost payments.
 */
const MAX_PAYMENTS = 8;
const DEPOSIT = { method: 'deposit', args: { account: 'alice', amount: 1 } } as const;

type Route = { readonly node: NodeId; readonly client: number | 'durable'; readonly to: NodeId };

export async function runFinalCheck(story: BankStory, scenario: Scenario): Promise<void> {
  const step = lastStepOf(scenario);
  story.isEnding = true;
  const hasSlowBank = story.inventory.listNodes(({ think = 0 }) => think > MAX_THINK).length > 0;
  // Once the faults end, pending calls must be answered within a deadline. A slow bank or a client
  // that doesn't retry yet could miss it, so wait for those calls first.
  if (hasSlowBank || step < 'A3') {
    await story.waitForCalls();
    if (hasSlowBank) return story.markUnfinished(`a bank's think time exceeds ${MAX_THINK} ms`);
    if (story.openCalls.size > 0) return story.markUnfinished('a call never returned');
  }
  story.note('Final check: all faults end, and the clients write and then read every account.');
  story.nemesis.stop();
  await story.waitForCalls(DEADLINE);
  const routes = listRoutes(story);
  if (routes.length === 0) story.markUnfinished('no running client can reach a running bank');
  // Make these calls before restarting any node, since a restart could hide a hang.
  for (const route of routes) await completeCall(story, route, DEPOSIT);
  const hadFaults = await injectLateFaults(story, scenario);
  if (step >= 'D3') await readOutcomes(story);
  for (const route of new Map(routes.map((one) => [one.to, one])).values())
    for (const call of listReads(story, route.to)) await completeCall(story, route, call);
  if (hadFaults) for (const route of routes) await completeCall(story, route, DEPOSIT);
}

/** A node is down during the final check only if the scenario crashed it permanently. */
const isUp = ({ world }: BankStory, id: NodeId): boolean => Boolean(world.nodes.get(id)?.life);

/** The first `max - 1` items, and the last. */
const takeSample = <T>(items: readonly T[], max: number): T[] =>
  items.filter((_, i) => i < max - 1 || i === items.length - 1);

/**
 * Pairs the clients on each running node (up to `MAX_CLIENTS`, plus the durable client) with each
 * running bank on another node whose messages they can authenticate.
 */
function listRoutes(story: BankStory): Route[] {
  const { inventory } = story;
  const banks = inventory.listNodes(({ server }) => server);
  return [...inventory.nodes].flatMap(([node, { clients = 0, durable, keys }]) => {
    const indexes = Array.from({ length: clients }, (_, i) => i);
    const sample = takeSample(indexes, MAX_CLIENTS);
    const callers = durable ? ['durable' as const, ...sample] : sample;
    const canReach = (to: NodeId): boolean => {
      const theirs = inventory.nodes.get(to)?.keys;
      if (!keys && !theirs) return true;
      return keys?.[to] !== undefined && keys[to] === theirs?.[node];
    };
    const reachable = banks.filter(
      (to) => to !== node && canReach(to) && isUp(story, node) && isUp(story, to),
    );
    return reachable.flatMap((to) => callers.map((client) => ({ node, client, to })));
  });
}

/**
 * Returns calls that read back a bank's data. Owners and payments have no read method, so we call
 * `setOwner`, which returns the previous owner, and resubmit the payments.
 */
function listReads({ inventory }: BankStory, bank: NodeId): DrawnCall[] {
  const { accounts, ownedAccounts, payments } = inventory.dataAt(bank);
  const owner = 'auditor';
  return [
    ...[...accounts].map((account) => ({ method: 'balance', args: { account } })),
    ...[...ownedAccounts].map((account) => ({ method: 'setOwner', args: { account, owner } })),
    ...takeSample([...payments.values()], MAX_PAYMENTS).map((args) => ({
      method: 'putPayment',
      args,
    })),
  ] as DrawnCall[];
}

async function readOutcomes(story: BankStory): Promise<void> {
  for (const node of story.inventory.nodes.keys()) {
    const { accepted, forgotten } = story.inventory.intentsOf(node);
    for (const intent of accepted) {
      if (forgotten.has(intent) || !isUp(story, node)) continue;
      let isAnswered = false;
      void story.outcome(node, intent).then(() => (isAnswered = true));
      // Stop waiting if a background task calls `forget`, since the client then needn't answer.
      await story.until(() => isAnswered || forgotten.has(intent));
    }
  }
}

/** On some seeds, replays old messages, possibly after restarting nodes. Returns true if it did. */
async function injectLateFaults(story: BankStory, scenario: Scenario): Promise<boolean> {
  const { restarts, repeatsMessages } = chooseLateFaults(story, scenario);
  if (!repeatsMessages) return false;
  if (restarts.length > 0) {
    for (const node of restarts) story.world.beginFault({ kind: 'crash', node }, { for: 1 });
    await story.sleepWhileStarted(2);
    story.world.declareCalm();
  }
  story.note('Late duplicates of earlier messages arrive.');
  for (const copy of story.lateCopies) copy.release();
  // Wait until even a server that handles one request at a time has worked through the duplicates,
  // so that the backlog doesn't make the next call miss its deadline.
  const thinkTimes = [...story.inventory.nodes.values()].map(({ think = 0 }) => think);
  await story.sleep(100 + story.lateCopies.length * Math.max(0, ...thinkTimes));
  return true;
}

/** Calls are made one at a time, because overlapping calls aren't required until step B4. */
async function completeCall(story: BankStory, route: Route, call: DrawnCall): Promise<unknown> {
  const { node, client, to } = route;
  if (client !== 'durable') return story.call(node, call.method, call.args, { client, to });
  const memo = story.nextMemo();
  await story.intend(node, `final ${memo}`, call.method, { memo, ...call.args }, to);
  return story.outcome(node, `final ${memo}`);
}

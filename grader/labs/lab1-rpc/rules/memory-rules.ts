/**
 * Limits the size of the `memory` cell. These rules are opt-in, because they apply only if the
 * scenario's workload lets a program discard old results.
 */
import { pack, type Millis, type NodeId, type Plain } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import { citeReturn, type Call } from './calls.ts';
import type { NodeState } from './node-state.ts';
import type { RunWatcher } from './run-watcher.ts';
import { ANSWER_DEADLINE } from './deadlines.ts';
import type { RunFacts } from './run-facts.ts';
import { isChecked } from '../../../kit/monitor.ts';
import { cite, formatInteger, formatMs, isDeepEqual, proof, toText } from '../../../kit/values.ts';
import { MAX_ID, MAX_SPAN } from './wire.ts';

const RULES = ['bounds-server-memory', 'bounds-client-memory'] as const;
type Context = RuleContext<typeof RULES>;

const KIB = 1024;
const SERVER_BASE_BYTES = 64 * KIB;
const CLIENT_BASE_BYTES = 2 * KIB;
/** The overhead allowed for each stored result: its call ID and a few field names. */
const BYTES_PER_RESULT = MAX_ID + 32;

/** A pending call keeps its own result on the server, and those of the calls made meanwhile. */
const MAX_RESULTS = 1 + MAX_SPAN;

const bytesOf = (value: Plain): number => pack(value, 'value').bytes;

export const memoryRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher[] {
  return [watchServerMemory(context, facts), watchClientMemory(context, facts)];
}

/** Checks the server's memory against a limit based on each client's largest result. */
function watchServerMemory(context: Context, facts: RunFacts): RunWatcher {
  if (!isChecked(context, 'bounds-server-memory')) return {};
  const largest = new Map<NodeId, Map<string, number>>();
  const clientsOf = (server: NodeId): Map<string, number> => {
    let clients = largest.get(server);
    if (!clients) largest.set(server, (clients = new Map()));
    return clients;
  };
  const note = (call: Call | undefined, bytes: number): void => {
    if (!call) return;
    const clients = clientsOf(call.to);
    const name = `${call.node} ${call.client}`;
    clients.set(name, Math.max(clients.get(name) ?? 0, bytes));
  };
  return {
    onCall: (call) => note(call, 0),
    onStep: (_server, memo, { value }) => note(facts.calls.get(memo), bytesOf(value)),
    onMemorySaved: ({ id: node, intents }, event, memory) => {
      const clients = largest.get(node);
      if (!clients || intents.size > 0) return;
      const bytes = bytesOf(memory);
      if (bytes <= SERVER_BASE_BYTES) return;
      let most = SERVER_BASE_BYTES;
      for (const value of clients.values()) most += MAX_RESULTS * (value + BYTES_PER_RESULT) + KIB;
      if (bytes <= most) return;
      const made = facts.server(node).entries.length;
      const open = [...facts.calls.values()].filter((call) => call.to === node && !call.isOver);
      const stuck = findStuckClient([...facts.calls.values()].filter((call) => call.to === node));
      const who = clients.size === 1 ? '1 client' : `${clients.size} clients`;
      const text =
        `After ${made} ledger entries, ${node}'s memory cell holds ${formatInteger(bytes)} ` +
        `bytes; the limit for ${who} is ${formatInteger(most)}.${stuck?.text ?? ''}`;
      const pending = `${open.length} of ${facts.calls.size} calls`;
      context.report('bounds-server-memory', node, text, [
        ...(stuck ? [stuck.proof] : []),
        cite(event, `saves ${formatInteger(bytes)} bytes, with ${pending} pending`),
      ]);
    },
  };
}

/**
 * Looks for a client that keeps sending the same `extra` field. Such a client has stopped
 * acknowledging replies, so the server can't discard them.
 */
function findStuckClient(calls: readonly Call[]) {
  const latest = calls.findLast(({ first }) => first?.extra !== undefined);
  const extra = latest?.first?.extra;
  if (!latest || extra === undefined) return undefined;
  const own = calls.filter(({ node, client }) => node === latest.node && client === latest.client);
  const same = own.filter(({ first }) => isDeepEqual(first?.extra, extra));
  const [oldest] = same;
  if (!oldest?.settled || same.filter(({ isOver }) => isOver).length <= MAX_SPAN) return undefined;
  const text =
    ` Check the client too: ${latest.node} sent the same extra, ${toText(extra)}, with ` +
    `${same.length} calls, starting with ${oldest.memo}.`;
  return { text, proof: citeReturn(oldest, oldest.settled) };
}

/**
 * The intents that a client may still store after a calm period with `server`, by name. They
 * include forgotten intents that may be waiting for a different server, which could be down.
 */
function listRemaining({ intents }: NodeState, server: NodeId): ReadonlyMap<string, Call> {
  const isRemaining = ({ isOver, to, intent }: Call): boolean =>
    !isOver || (to !== server && !intent?.reportedOutcome);
  return new Map([...intents].filter(([, call]) => isRemaining(call)));
}

function computeClientLimit(remaining: ReadonlyMap<string, Call>): number {
  let most = CLIENT_BASE_BYTES;
  for (const [name, { args, intent, receivedReplies }] of remaining) {
    const outcome = intent?.reportedOutcome?.value ?? receivedReplies.at(-1)?.value ?? null;
    most += KIB + bytesOf(name) + bytesOf(args) + bytesOf(outcome);
  }
  return most;
}

/**
 * Checks the client's memory a few seconds after its latest `forget`. The delay gives the client
 * time to notify the server first.
 */
function watchClientMemory(context: Context, { deadlines }: RunFacts): RunWatcher {
  const sizes = new Map<NodeId, number>();
  const lastForgotten = new Map<NodeId, Call>();
  return {
    onMemorySaved: ({ id }, _event, memory) => void sizes.set(id, bytesOf(memory)),
    onForgotten: (call, node) => {
      lastForgotten.set(call.node, call);
      const isMet = (): boolean =>
        lastForgotten.get(call.node) !== call ||
        (sizes.get(node.id) ?? 0) <= computeClientLimit(listRemaining(node, call.to));
      const reportMissed = (since: Millis): void => {
        const bytes = sizes.get(node.id) ?? 0;
        const kept = listRemaining(node, call.to);
        const text =
          `${formatMs(ANSWER_DEADLINE)} after a forget, ${node.id}'s memory cell still holds ` +
          `${formatInteger(bytes)} bytes; the limit for ${kept.size} remaining intents is ` +
          `${formatInteger(computeClientLimit(kept))}.`;
        context.report('bounds-client-memory', node.id, text, [
          cite(
            call.intent?.forgotten ?? call.event,
            `the application forgets ${call.intent?.name}`,
          ),
          proof(
            since + ANSWER_DEADLINE,
            node.id,
            `still has ${formatInteger(bytes)} bytes on disk`,
          ),
        ]);
      };
      deadlines.add({ since: context.now(), nodes: [call.node, call.to], isMet, reportMissed });
    },
  };
}

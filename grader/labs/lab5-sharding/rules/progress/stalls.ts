/** What is stuck, and since which event. It explains a failure of progress, and decides none. */
import type { EventOf, Millis, NodeId, Plain, RpcMessage, TraceEvent } from '#harness';
import { formatOperation, parseClientRequest } from '#kit/lab4';
import type { Evidence } from '../../../../kit/monitor.ts';
import { formatMs, isFields, proof } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import { configNumber, type ShardMove } from '../../story/map-tracker.ts';
import { parseStep, type StepMethod } from '../../story/wire.ts';
import type { RunFacts } from '../facts/run-facts.ts';

export type Stall = {
  readonly node: NodeId;
  readonly text: string;
  readonly events: readonly Evidence[];
};

/** Requests of one kind from one node to another, since the last `ok`. */
type Attempts = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly since: Millis;
  count: number;
  last: EventOf<'send'>;
  status?: Plain | undefined;
};

/** A request that is older than this is not what a node is waiting for. */
const MAX_AGE: Millis = 3000;

function formatRequest(message: Plain): string {
  const [step, request] = [parseStep(message), parseClientRequest(message)];
  if (step) return formatStep(step);
  return request ? formatOperation(request.args.operation) : (message as RpcMessage).method;
}

export class Stalls {
  readonly #facts: RunFacts;
  readonly #attempts = new Map<string, Attempts>();
  readonly #byCall = new Map<number, string>();
  /** By step, shard and number. */
  readonly #lastSteps = new Map<string, Attempts>();
  /** By configuration: the first request to write it. */
  readonly #writers = new Map<number, Evidence>();
  readonly #crashes = new Map<NodeId, Millis>();

  constructor(facts: RunFacts) {
    this.#facts = facts;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'crash') this.#crashes.set(event.node, event.at);
    if (event.type !== 'send' || !isFields(event.message)) return;
    const { kind, call, reply } = event.message;
    if (kind === 'rpc') return this.#recordRequest(event);
    const id = this.#byCall.get(call as number);
    const attempts = id === undefined ? undefined : this.#attempts.get(id);
    if (id === undefined || !attempts || !isFields(reply)) return;
    attempts.status = reply['status'];
    if (attempts.status === 'ok' || attempts.status === 'prepared') this.#attempts.delete(id);
  }

  #recordRequest(event: EventOf<'send'>): void {
    const { node: from, to, at, message } = event;
    const step = parseStep(message);
    if (!step && this.#facts.groupOf(from) !== undefined) return;
    const { method, call } = message as RpcMessage;
    const name = step ? `${method} ${step.args.shard} ${step.args.num}` : method;
    const id = `${from} ${to} ${name}`;
    const attempts = this.#attempts.get(id) ?? { from, to, since: at, count: 0, last: event };
    Object.assign(attempts, { count: attempts.count + 1, last: event });
    this.#attempts.set(id, attempts);
    this.#byCall.set(call, id);
    if (step) this.#lastSteps.set(name, attempts);
    const operation = parseClientRequest(message)?.args.operation;
    const num = operation && operation.op !== 'get' ? configNumber(operation.key) : undefined;
    if (num !== undefined && !this.#writers.has(num))
      this.#writers.set(num, proof(at, from, `asks the directory to write configuration ${num}`));
  }

  #describeAttempts({ from, to, since, count, last, status }: Attempts): string {
    const times = count === 1 ? `at ${formatMs(since)}` : `${count} times since ${formatMs(since)}`;
    const sent = `${from} has sent ${formatRequest(last.message)} to ${to} ${times}`;
    const replied = typeof status === 'string' ? `the last reply was ${status}` : 'it got no reply';
    if (this.#facts.world.node(to).isUp) return `${sent}; ${replied}.`;
    const group = this.#facts.groupOf(to);
    const hasLeft = group !== undefined && this.#facts.map.hasLeft(group);
    return `${sent}, but ${to} ${hasLeft ? 'has left the map, and is switched off' : 'is down'}.`;
  }

  #proveCrash(node: NodeId, since: Millis): Evidence[] {
    const at = this.#crashes.get(node);
    return at !== undefined && at >= since ? [proof(at, node, 'crashes')] : [];
  }

  /** How far a move has come. The node is the last one that has worked on it. */
  describeMove(move: ShardMove): Stall {
    const { shard, num, from, to } = move;
    const frozenAt = this.#facts.map.doneAt('FreezeShard', move);
    const next: StepMethod =
      from === null || frozenAt !== undefined ? 'InstallShard' : 'FreezeShard';
    const [tried, freeze] = [next, 'FreezeShard'].map((step) =>
      this.#lastSteps.get(`${step} ${shard} ${num}`),
    );
    const writer = this.#writers.get(num);
    const last = tried ?? freeze;
    const node = last?.from ?? writer?.node ?? this.#facts.map.newest.groups[to]?.[0] ?? to;
    const crashes = this.#proveCrash(node, last?.last.at ?? writer?.at ?? 0);
    const sentences = [
      `Configuration ${num} moves shard ${shard} from ${from ?? 'nobody'} to ${to},`,
      `but ${to} has not installed it.`,
      ...(frozenAt === undefined ? [] : [`${from} froze it at ${formatMs(frozenAt)}.`]),
      tried ? this.#describeAttempts(tried) : `Nobody has sent ${next} for this move.`,
      ...crashes.map(({ at }) => `${node} crashed at ${formatMs(at)}, and nobody has continued.`),
    ];
    const events = [...(writer ? [writer] : []), ...(last ? [proveFirst(last)] : []), ...crashes];
    return { node, text: sentences.join(' '), events };
  }

  /** What a node has asked for most often, and is still asking for in vain. */
  describeWait(node: NodeId, now: Millis): Stall {
    const [attempts] = [...this.#attempts.values()]
      .filter(({ from, last }) => from === node && now - last.at < MAX_AGE)
      .toSorted((a, b) => b.count - a.count);
    if (!attempts)
      return {
        node,
        text: `In the last ${formatMs(MAX_AGE)}, ${node} has sent no request in vain.`,
        events: [],
      };
    const isDown = !this.#facts.world.node(attempts.to).isUp;
    const events = [...(isDown ? this.#proveCrash(attempts.to, 0) : []), proveFirst(attempts)];
    return { node, text: this.#describeAttempts(attempts), events };
  }
}

const proveFirst = ({ from, to, since, last }: Attempts): Evidence =>
  proof(since, from, `sends ${formatRequest(last.message)} to ${to}`);

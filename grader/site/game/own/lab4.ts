/** Lab 4 on the student's board: a client and three servers. Raft's traffic passes by itself. */
import { isFields, type NodeId, type Plain, type TraceEvent } from '#harness';
import type { Operation, Value } from '../../../../labs/lab4-kv/types.ts';
import {
  formatCommand,
  formatOperation,
  formatValue,
  labels,
} from '../../../labs/lab4-kv/story/labels.ts';
import { isRaftMessage, parseClientRequest } from '../../../labs/lab4-kv/story/wire.ts';
import { view } from '../../../labs/lab4-kv/view.ts';
import type { PictureCard } from '../../figures/run/scene.ts';
import { createRoles, SERVERS } from '../run/game-lab.ts';
import { ClientCalls } from './client-calls.ts';
import type { CreateBoardLab, Invocation, CallButton, BoardLab } from './board-lab.ts';
import { RaftServers } from './raft-servers.ts';

const CLIENT = 'c1';
const KEY = 'k';
const GET: Operation = { op: 'get', key: KEY };
const ASK_TIMEOUT = 5000;
const MAX_ENTRIES = 3;
/** The first step with a clerk. Before it, the player sends each request to a server. */
const CLERK_STEP = 'B1';

class KvLab implements BoardLab {
  readonly roles: BoardLab['roles'];
  readonly clients = [CLIENT];
  readonly stages = { ...view.stages, begun: 'pending' };
  readonly createPainter = view.createPainter;
  readonly harms = {
    'exactly-once': 'One write took effect twice.',
    'fresh-answers': 'A client read stale data: it missed a write that had been acknowledged.',
    'no-lost-update': 'One write wiped out another.',
    'keeps-writes': 'An acknowledged write is lost.',
    'nothing-invented': 'A client read a value that nobody wrote.',
    linearizable: 'The client got answers that no single copy of the store could have given.',
    'returns-own-answer': 'A client got the answer to a different call.',
    'raft/election-safety': 'One term has two leaders in the Raft below the store.',
    'raft/leader-completeness': 'The Raft below the store lost a committed entry.',
    'raft/state-machine-safety': 'Two servers disagree about a committed write.',
  };
  readonly routine = {
    includes: isRaftMessage,
    findTimer: (canTalk: (a: NodeId, b: NodeId) => boolean) => this.#findTimer(canTalk),
  };
  readonly #hasClerk: boolean;
  readonly #servers = new RaftServers();
  readonly #calls = new ClientCalls(CLIENT, labels);
  /** What each server returned from `peek`. */
  readonly #values = new Map<NodeId, Value>();
  /** The values of the appends that have reached a server. */
  readonly #delivered = new Set<string>();
  #appends = 0;
  #neededStep = '';

  constructor(step: string) {
    this.#hasClerk = step >= CLERK_STEP;
    const client = { servers: SERVERS, clerks: Number(this.#hasClerk) };
    this.roles = { [CLIENT]: client, ...createRoles({ readIndex: step >= 'D1' }) };
  }

  follow(event: TraceEvent): string[] {
    if (!('node' in event)) return [];
    const { node } = event;
    const needed = this.#findStepFor(event);
    if (needed > this.#neededStep) this.#neededStep = needed;
    if (event.type === 'crash') this.#values.delete(node);
    if (event.type === 'return' && event.method === 'peek')
      this.#values.set(node, event.value as Value);
    if (node !== CLIENT) return this.#servers.follow(event);
    if (event.type === 'invoke' && (event.args[1] as Operation).op === 'append') this.#appends++;
    return this.#calls.follow(event);
  }

  /** The step in which a program learns to handle this event. */
  #findStepFor(event: TraceEvent & { readonly node: NodeId }): string {
    if (event.type === 'probe' && event.name === 'restore') return 'C2';
    if (event.type === 'crash' && event.node === CLIENT) return 'B2';
    if (event.type === 'crash' || this.#servers.findTerm(event.node) > 1) {
      if (this.#neededStep < 'A3') return 'A3';
    }
    const request = event.type === 'deliver' ? parseClientRequest(event.message) : undefined;
    if (request?.args.operation.op !== 'append') return '';
    const { value } = request.args.operation;
    return this.#delivered.has(value) ? 'B3' : (this.#delivered.add(value), '');
  }

  findNeededStep(rule: string): string {
    return rule === 'wire-format' || rule.startsWith('raft/') ? '' : this.#neededStep;
  }

  /** Elects the first leader, and then has leaders send heartbeats until their followers agree. */
  #findTimer(canTalk: (a: NodeId, b: NodeId) => boolean): NodeId | undefined {
    const servers = this.#servers;
    const findApplied = (node: NodeId): number => servers.cluster[node]?.lastApplied ?? 0;
    if (SERVERS.every((node) => servers.findTerm(node) === 0)) return SERVERS[0];
    return SERVERS.find((node) => {
      if (servers.findRole(node) !== 'leader') return false;
      const term = servers.findTerm(node);
      const { lastIndex, lastTerm } = servers.readLog(node);
      const goal = lastTerm === term ? lastIndex : findApplied(node);
      return SERVERS.filter((peer) => peer !== node && canTalk(node, peer)).some(
        (peer) => servers.findTerm(peer) !== term || findApplied(peer) < goal,
      );
    });
  }

  describe(node: NodeId): PictureCard {
    if (node === CLIENT) return this.#calls.describe();
    const card = this.#servers.describe(node, ({ command }) => formatCommand(command), MAX_ENTRIES);
    const value = this.#values.get(node) ?? null;
    const chips = value === null ? [] : [{ text: `${KEY} = ${formatValue(value)}` }];
    return { ...card, lines: [...card.lines, { name: 'peek', chips }] };
  }

  listInspections(node: NodeId): Invocation[] {
    return node === CLIENT ? [] : [[node, 'peek', KEY]];
  }

  nameMessage(message: Plain): string | undefined {
    const request = parseClientRequest(message);
    if (request) return formatOperation(request.args.operation);
    const { kind, method } = isFields(message) ? message : {};
    if (kind === 'rpc') return String(method);
    return method === 'RegisterClient' ? 'RegisterClient reply' : undefined;
  }

  listCalls(node: NodeId): CallButton[] {
    const append: Operation = { op: 'append', key: KEY, value: `x${this.#appends + 1}.` };
    const callClerk = (operation: Operation, text: string): CallButton => ({
      name: operation.op,
      text,
      title: `Have your clerk ${formatOperation(operation)}`,
      from: CLERK_STEP,
      isDisabled: this.#calls.countPending('call') > 0,
      invocation: [CLIENT, 'call', 0, operation, {}],
    });
    const ask = (operation: Operation, text: string): CallButton => ({
      name: operation.op,
      text,
      title: `Send “${formatOperation(operation)}” from ${CLIENT} to ${node}, without a clerk`,
      from: 'A2',
      invocation: [CLIENT, 'ask', node, operation, ASK_TIMEOUT],
    });
    if (node === CLIENT)
      return this.#hasClerk ? [callClerk(append, 'Append'), callClerk(GET, 'Get')] : [];
    // A write without a session may rightly take effect twice, so it's offered only for Part A.
    return [...(this.#hasClerk ? [] : [ask(append, 'Append here')]), ask(GET, 'Get here')];
  }
}

export const createLab: CreateBoardLab = (step) => new KvLab(step);

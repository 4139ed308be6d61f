/** Lab 3 on the student's board: three Raft servers, each of which takes writes. */
import {
  isFields,
  shorten,
  type EventOf,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import { isDeepEqual } from '../../../kit/values.ts';
import { parseRequest } from '../../../labs/lab3-raft/story/wire.ts';
import { view } from '../../../labs/lab3-raft/view.ts';
import type { PictureCard } from '../../figures/run/scene.ts';
import { createRoles } from '../run/game-lab.ts';
import type { Verdict } from '../run/play-game.ts';
import type { CreateBoardLab, CallButton, BoardLab } from './board-lab.ts';
import { RaftServers } from './raft-servers.ts';

const MAX_ENTRIES = 8;

class RaftLab implements BoardLab {
  readonly roles = createRoles();
  readonly clients = [];
  readonly stages = { ...view.stages, begun: 'not saved' };
  readonly createPainter = view.createPainter;
  readonly harms = {
    'election-safety': 'One term has two leaders, so their writes can conflict.',
    'leader-completeness': 'A committed entry is lost: the new leader doesn’t have it.',
    'state-machine-safety': 'Two servers disagree about a committed write.',
  };
  harm: Verdict | undefined;
  readonly #step: string;
  readonly #servers = new RaftServers();
  /** The first command applied at each index, and the term of the server that applied it. */
  readonly #applied = new Map<number, { readonly command: Plain; readonly term: number }>();
  /** The end of the log that each server claimed when it last asked for votes. */
  readonly #claims = new Map<NodeId, string>();
  readonly #elections = new Set<string>();
  #writes = 0;
  /** A server that stays down is merely silent, which any step has to tolerate. */
  #hasRestarted = false;
  #hasSnapshot = false;

  constructor(step: string) {
    this.#step = step;
  }

  follow(event: TraceEvent): string[] {
    const wasLeader = 'node' in event && this.#servers.findRole(event.node) === 'leader';
    const told = this.#servers.follow(event);
    if (event.type === 'start' && event.life > 1) this.#hasRestarted = true;
    if (event.type === 'send') this.#followSend(event, wasLeader);
    if (event.type === 'invoke' && event.method === 'propose') this.#writes++;
    if (event.type === 'invoke' && event.method === 'snapshot') {
      this.#hasSnapshot = true;
      return [`The service on ${event.node} takes a snapshot of what it has applied.`];
    }
    if (event.type === 'return' && event.method === 'propose')
      return [`${event.node} ${event.value ? 'accepts' : 'refuses'} the write x${this.#writes}.`];
    if (event.type !== 'probe' || event.name !== 'apply') return told;
    const { index, command } = event.data as { index: number; command: Plain };
    if (command === null) return [];
    const term = this.#servers.findTerm(event.node);
    if (!this.#applied.has(index)) this.#applied.set(index, { command, term });
    return [`${event.node} applies ${shorten(command)}.`];
  }

  #followSend({ node, message }: EventOf<'send'>, wasLeader: boolean): void {
    const request = parseRequest(message);
    if (request?.method === 'RequestVote') {
      this.#elections.add(`${node} ${request.args.term}`);
      this.#claims.set(node, `${request.args.lastLogIndex} ${request.args.lastLogTerm}`);
    } else if (request && !wasLeader) this.#checkNewLeader(node, request.args.term);
  }

  /**
   * Checks that a new leader has every entry that was applied in an earlier term. The lab's rule
   * infers commits from the disks, so it misses an entry that was applied too early (Figure 8).
   */
  #checkNewLeader(node: NodeId, term: number): void {
    const { lastIncludedIndex, entries, lastIndex, lastTerm } = this.#servers.readLog(node);
    // A server may have entries in memory that it hasn't saved yet.
    if (this.#claims.get(node) !== `${lastIndex} ${lastTerm}`) return;
    for (const [index, applied] of this.#applied) {
      if (applied.term >= term || index <= lastIncludedIndex) continue;
      if (isDeepEqual(entries[index - lastIncludedIndex - 1]?.command, applied.command)) continue;
      const text =
        `${node} leads term ${term} without ${shorten(applied.command)}, which was applied at ` +
        `index ${index} in term ${applied.term}.`;
      this.harm ??= { rule: 'leader-completeness', node, text };
    }
  }

  describe(node: NodeId): PictureCard {
    const card = this.#servers.describe(
      node,
      ({ command, term }) => `${shorten(command)} t${term}`,
      MAX_ENTRIES,
    );
    const { lastApplied = 0 } = this.#servers.cluster[node] ?? {};
    const { lastIndex, lastTerm } = this.#servers.readLog(node);
    // A leader may leave a new entry for its next heartbeat.
    const hasTimer =
      card.isInCharge === true &&
      lastTerm === this.#servers.findTerm(node) &&
      lastApplied < lastIndex;
    return { ...card, hasTimer, lines: [this.#servers.describeVote(node), ...card.lines] };
  }

  nameMessage(message: Plain): string | undefined {
    return isFields(message) && message['kind'] === 'rpc' ? String(message['method']) : undefined;
  }

  listCalls(node: NodeId): CallButton[] {
    const command = `x${this.#writes + 1}`;
    const write: CallButton = {
      name: 'write',
      text: 'Write',
      title: `Propose the command ${command} on ${node}`,
      from: 'B2',
      invocation: [node, 'propose', command],
    };
    const snapshot: CallButton = {
      name: 'snapshot',
      text: 'Snapshot',
      title: `Make the service on ${node} take a snapshot`,
      from: 'D2',
      isDisabled: !this.#servers.cluster[node]?.lastApplied,
      invocation: [node, 'snapshot'],
    };
    return this.#step < snapshot.from ? [write] : [write, snapshot];
  }

  isCandidate(node: NodeId): boolean {
    return this.#servers.findRole(node) === 'candidate';
  }

  findNeededStep(rule: string): string {
    if (rule === 'wire-format') return '';
    if (!this.#hasRestarted) return this.#elections.size > 1 ? 'A3' : '';
    return this.#hasSnapshot ? 'D3' : this.#writes > 0 ? 'C1' : 'A4';
  }
}

export const createLab: CreateBoardLab = (step) => new RaftLab(step);

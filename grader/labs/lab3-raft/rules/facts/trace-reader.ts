/**
 * Translates trace events into Raft-level events for the rules, and updates `RunFacts`. The general
 * facts (which nodes are up, whether faults have stopped) are updated before the rules run; see
 * `RunWatcher` for the others.
 */
import type { EventOf, NodeId, Plain, TraceEvent } from '#harness';
import type { Command, Index, Snapshot } from '../../../../../labs/lab3-raft/types.ts';
import { compareLogs } from './server-disk.ts';
import type { RunFacts } from './run-facts.ts';
import { MessageTracker } from './message-tracker.ts';
import { isProposed } from '../wire/wire.ts';

/** The methods that ask a server to append an entry. */
const APPENDING_METHODS: ReadonlySet<string> = new Set(['propose', 'changeServers']);

export class TraceReader {
  readonly #facts: RunFacts;
  readonly #traffic: MessageTracker;
  readonly #proposals = new Map<number, Command>();

  constructor(facts: RunFacts) {
    this.#facts = facts;
    this.#traffic = new MessageTracker(facts);
  }

  observe(event: TraceEvent): void {
    this.#facts.world.observe(event);
    switch (event.type) {
      case 'start':
        this.#facts.server(event.node).startEvent = event;
        return;
      case 'send':
        return event.forged ? this.#traffic.trackPuppetSend(event) : this.#traffic.trackSend(event);
      case 'deliver':
        return this.#traffic.trackDelivery(event);
      case 'save':
        return this.#save(event);
      case 'durable':
        return this.#saved(event);
      case 'torn':
        return event.kept ? this.#saved(event) : undefined;
      case 'probe':
        return this.#probe(event);
      case 'invoke':
        return this.#invoke(event);
      case 'return':
        return this.#return(event);
      case 'fault':
        return this.#facts.minority.observe(event);
      case 'calm':
        return this.#facts.watchers.notify('onCalm');
    }
  }

  // ---- The disk ----

  #save(event: EventOf<'save'>): void {
    const server = this.#facts.server(event.node);
    this.#facts.watchers.notify('onSaveStarted', event, server);
  }

  #saved(event: EventOf<'durable' | 'torn'>): void {
    const { node, at, cells } = event;
    const server = this.#facts.server(node);
    const before = server.disk;
    const truncatableFrom = server.truncatableFrom;
    server.recordSave(event);
    const { firstNew, firstLost } = compareLogs(before.view, server.view);
    const change = { event, server, at, cells, before, truncatableFrom, firstNew, firstLost };
    this.#facts.watchers.notify('onSaveDurable', change);
    const { view } = server;
    const { lastPosition } = view;
    for (let index = firstNew ?? Infinity; index <= view.lastIndex; index++) {
      const entry = view.entryAt(index);
      if (entry) this.#facts.entryTree.record(index, entry, view.termAt(index - 1), event, 'saved');
    }
    if (lastPosition.term === server.disk.term && lastPosition.term > 0)
      this.#facts.recordAccepted(lastPosition.term, node, lastPosition.index, at);
    this.#facts.updateCommitted(server, server.leadingTerm);
  }

  // ---- The service ----

  #probe(event: EventOf<'probe'>): void {
    const { node, name, data } = event;
    const server = this.#facts.server(node);
    if (name === 'servers') this.#facts.serverNames = data as readonly NodeId[];
    else if (name === 'members') this.#facts.members = data as readonly NodeId[];
    else if (name === 'apply') {
      const { index, command } = data as { index: Index; command: Command };
      this.#facts.watchers.notify('onApply', server, index, command, event);
      server.lastApplied = index;
    } else if (name === 'restore') {
      const snapshot = data as unknown as Snapshot;
      this.#facts.watchers.notify('onRestore', server, snapshot, event);
      server.lastApplied = snapshot.lastIncludedIndex;
    }
  }

  #invoke({ node, at, call, method, args }: EventOf<'invoke'>): void {
    if (method === 'transferLeadership') {
      const server = this.#facts.server(node);
      server.challenges.transfer = { at, awake: server.awakeTime(at) };
    }
    if (!APPENDING_METHODS.has(method)) return;
    if (method === 'changeServers') this.#facts.server(node).openChanges++;
    const [argument = null] = args;
    const command = method === 'propose' ? argument : { servers: argument };
    this.#proposals.set(call, command);
    this.#facts.watchers.notify('onProposal', command);
  }

  #return(event: EventOf<'return'>): void {
    const { node, at, call, method, value } = event;
    if (method === 'status')
      this.#facts.watchers.notify('onStatus', this.#facts.server(node), value, event);
    if (!APPENDING_METHODS.has(method)) return;
    const server = this.#facts.server(node);
    if (method === 'changeServers') server.openChanges--;
    const command: Plain = this.#proposals.get(call) ?? null;
    if (value === null) {
      this.#facts.watchers.notify('onProposalRefused', server, command, event);
      return;
    }
    if (!isProposed(value)) {
      this.#facts.watchers.notify('onInvalidProposalResult', server, value, event);
      return;
    }
    const { index, term } = value;
    const accepted = { event, server, at, command, proposed: { index, term } };
    this.#facts.watchers.notify('onProposalAccepted', accepted);
    server.recordShownTerm(term);
    this.#facts.recordLeader(server, term, event);
    this.#facts.entryTree.record(index, { term, command }, undefined, event, 'accepted');
    if (index > server.view.lastIndex)
      server.lastUnsavedIndex = Math.max(server.lastUnsavedIndex, index);
  }
}

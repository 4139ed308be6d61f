/** The state that the rules share during a run. `trace-reader.ts` keeps it up to date. */
import type { Millis, NodeId } from '#harness';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { WorldFacts } from '../../../../kit/facts.ts';
import { Minority } from '../../../../kit/minority.ts';
import { isChecked, type MonitorContext, type RuleGroup } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { Watchers } from '../../../../kit/watchers.ts';
import { TermLeaders } from './term-leaders.ts';
import { ServerState } from './server-state.ts';
import { CommittedPrefix, EntryTree } from './entry-tree.ts';
import type { NodeEvent } from './requests.ts';
import type { RunWatcher } from './run-watcher.ts';

export class RunFacts {
  readonly world = new WorldFacts((id) => new ServerState(id));
  readonly minority = new Minority();
  readonly watchers: Watchers<RunWatcher>;
  /** The IDs of all servers in the cluster, including puppets. */
  serverNames: readonly NodeId[] = [];
  /** The initial voters. Set only if membership can change, which makes `majority` unreliable. */
  members: readonly NodeId[] | undefined;
  readonly entryTree = new EntryTree();
  readonly committed = new CommittedPrefix(this.entryTree);
  readonly leaders = new TermLeaders(this.entryTree, this.committed);

  constructor(context: MonitorContext, groups: readonly RuleGroup<RunFacts, RunWatcher>[]) {
    const needed = groups.filter(({ rules }) => rules.some((id) => isChecked(context, id)));
    this.watchers = new Watchers(needed.flatMap((group) => group.watch(context, this)));
  }

  server(id: NodeId): ServerState {
    return this.world.node(id);
  }

  /** The number of servers in a majority. */
  get majority(): number {
    return Math.floor(this.serverNames.length / 2) + 1;
  }

  // ---- Terms and commits ----

  /** Records that a server has acted as leader of `term`. */
  recordLeader(server: ServerState, term: Term, event: NodeEvent): void {
    if (server.termsLedInThisLife.has(term)) return;
    server.termsLedInThisLife.set(term, event);
    server.ledTerms.set(term, server.life);
    if (!server.givenVotes.has(term))
      server.givenVotes.set(term, { candidate: server.id, ...cite(event, `leads term ${term}`) });
    this.leaders.record(term, event);
  }

  /**
   * Records that `node` has saved its log up to `index`. Both the server's current term and the
   * term of that entry must be `term`.
   */
  recordAccepted(term: Term, node: NodeId, index: Index, at: Millis): void {
    if (this.serverNames.length > 0 && !this.members)
      this.committed.recordAccepted(term, node, index, this.serverNames.length, at);
  }

  /** Recomputes what a leader knows to be committed, after an acknowledgment or a save. */
  updateCommitted(server: ServerState, term: Term): void {
    if (!server.termsLedInThisLife.has(term)) return;
    const termAt = (index: Index): Term =>
      this.leaders.termAt(term, index) ?? server.view.termAt(index) ?? term;
    server.knowledge.updateCommitted(term, server.view, this.serverNames.length, termAt);
  }
}

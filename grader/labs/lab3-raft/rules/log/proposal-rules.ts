/** log-holds-proposals: who asked for each entry, and how often (§5.3). */
import { pack, type NodeId, type Plain } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import { cite, isDeepEqual, toText } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { Position } from '../facts/server-disk.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { SentRequest } from '../facts/requests.ts';
import { formatPosition as position } from '../texts/descriptions.ts';
import type { DurableSave } from '../facts/run-watcher.ts';

type Context = RuleContext<['log-holds-proposals']>;

/** How often a command was proposed, and how often it has become an entry. */
type CommandCounts = { readonly command: Plain; proposed: number; entered: number };

export class ProposalRules extends RulesWithFacts<Context, RunFacts> {
  /** By the hash of the command, which the harness has computed already. */
  readonly #counts = new Map<number, CommandCounts[]>();

  #countsOf(command: Plain): CommandCounts {
    const { hash } = pack(command, 'command');
    let alike = this.#counts.get(hash);
    if (!alike) this.#counts.set(hash, (alike = []));
    let counts = alike.find((one) => isDeepEqual(one.command, command));
    if (!counts) alike.push((counts = { command, proposed: 0, entered: 0 }));
    return counts;
  }

  countProposal(command: Plain): void {
    this.#countsOf(command).proposed++;
  }

  /** What a puppet sends was proposed to it. */
  countPuppetEntries({ method, args }: SentRequest): void {
    if (method !== 'AppendEntries') return;
    for (const [i, { term, command }] of args.entries.entries()) {
      if (this.facts.entryTree.find({ index: args.prevLogIndex + 1 + i, term })) continue;
      this.countProposal(command);
      this.#countsOf(command).entered++;
    }
  }

  checkSavedEntries({ server, event, firstNew }: DurableSave): void {
    const { id, view } = server;
    for (let index = firstNew ?? Infinity; index <= view.lastIndex; index++) {
      const entry = view.entryAt(index);
      if (!entry || this.facts.entryTree.find({ index, term: entry.term })) continue;
      const here = { index, term: entry.term };
      const words = () => `saves entry ${position(here)}: ${toText(entry.command)}`;
      this.checkProposed(id, here, entry.command, cite(event, words));
    }
  }

  /** A log contains an entry that no log has had before. */
  checkProposed(id: NodeId, here: Position, command: Plain, now: Evidence): void {
    const counts = this.#countsOf(command);
    const { proposed } = counts;
    if (++counts.entered <= proposed) return;
    const often =
      proposed === 0
        ? 'was never proposed'
        : `has more entries (${counts.entered}) than proposals (${proposed})`;
    const entry = `entry ${position(here)} with command ${toText(command)}`;
    const text =
      `${id} has ${entry}, which ${often}.` + this.#describeEmptyEntry(id, here, proposed);
    this.report('log-holds-proposals', id, text, [now]);
  }

  /** Whether this may be the entry with which a leader begins its term. Begins with a space. */
  #describeEmptyEntry(id: NodeId, { index, term }: Position, proposed: number): string {
    const isFirstOfTerm = !this.facts.entryTree.find({ index: index - 1, term });
    if (proposed > 0 || !isFirstOfTerm || !this.facts.server(id).campaigns.has(term)) return '';
    return (
      ` This is ${id}'s first entry in term ${term}. Unlike in §8 of the paper, a new leader in ` +
      'this lab must not append a no-op entry; in Lab 4, the service proposes one instead.'
    );
  }
}

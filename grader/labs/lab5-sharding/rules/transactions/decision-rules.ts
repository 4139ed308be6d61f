/** Checks that decisions never change, and that those sent to groups match the directory. */
import type { EventOf, Plain, TraceEvent } from '#harness';
import { formatValue } from '#kit/lab4';
import { decisionKey } from '../../../../../labs/lab5-sharding/types.ts';
import {
  isChecked,
  type Evidence,
  type Monitor,
  type MonitorFactory,
} from '../../../../kit/monitor.ts';
import { cite, isFields } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import { DirectoryStore, type DirectoryWrite } from '../../story/directory-store.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['tx/decided-once', 'tx/decided-before-told'] as const;

export const decisionMonitor: MonitorFactory = {
  rules: RULES,
  create: (context) => new DecisionMonitor(context),
};

/**
 * Wraps a monitor so that its reports also mention a likely cause: a message that contradicted the
 * commit or abort decision in the directory. This is useful before step D2, when programs don't
 * have to record decisions yet and the decision rules are disabled.
 */
export const explainByDecisions = (other: MonitorFactory): MonitorFactory => ({
  rules: other.rules,
  create(context) {
    if (isChecked(context, 'tx/decided-before-told')) return other.create(context);
    const decisions = new DecisionMonitor({ ...context, report: () => {} });
    const inner = other.create({
      ...context,
      report(rule, node, text, events) {
        const { contradiction: cause } = decisions;
        if (!cause) return context.report(rule, node, text, events);
        context.report(rule, node, `${cause.text} Later: ${text}`, [cause.row, ...events]);
      },
    });
    return {
      observe(event) {
        decisions.observe(event);
        inner.observe(event);
      },
      finish: () => inner.finish?.(),
    };
  },
});

const NO_DECISION = 'The directory has no decision for it, so another client may still abort it.';

class DecisionMonitor extends Rules<RuleContext<typeof RULES>> implements Monitor {
  /** The first message that contradicted a decision in the directory. */
  contradiction: { readonly text: string; readonly row: Evidence } | undefined;
  readonly #directory = new DirectoryStore();

  observe(event: Parameters<Monitor['observe']>[0]): void {
    for (const write of this.#directory.observe(event)) this.#checkWrite(write, event);
    if (event.type === 'send' && !event.forged) this.#checkMessage(event);
  }

  #checkWrite({ key, before, value }: DirectoryWrite, event: TraceEvent): void {
    if (before === null || !key.startsWith(decisionKey('')) || !('node' in event)) return;
    const text =
      `${key} changed from ${before} to ${formatValue(value)} in the directory. A client that ` +
      'read the first decision may still act on it.';
    this.report('tx/decided-once', event.node, text, [cite(event, `replaces ${key}`)]);
  }

  /**
   * Checks a decision sent to a group against the directory. An abort is wrong only if the
   * directory says `commit`: a client that gives up will never commit, so it may send an abort
   * without recording it.
   */
  #checkMessage(event: EventOf<'send'>): void {
    const { node, to, message } = event;
    const { kind, method, args } = message as { readonly [field: string]: Plain };
    if (kind !== 'rpc' || method !== 'DecideTransaction' || !isFields(args ?? null)) return;
    const { id, commit } = args as { readonly id: string; readonly commit: boolean };
    const decision = this.#directory.read(decisionKey(id));
    if (commit === (decision === 'commit')) return;
    const verb = commit ? 'commit' : 'abort';
    const text =
      `${node} told ${to} to ${verb} transaction ${id}. ` +
      (decision === null ? NO_DECISION : `But the directory says ${decision}.`);
    const row = cite(event, `tells ${to} to ${verb}`);
    if (decision !== null) this.contradiction ??= { text, row };
    this.report('tx/decided-before-told', node, text, [row]);
  }
}

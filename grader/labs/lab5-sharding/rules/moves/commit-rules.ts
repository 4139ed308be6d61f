/** Checks that a group confirms a migration step only after committing it. */
import type { EventOf } from '#harness';
import type { Index } from '#lab3';
import type { GroupId } from '../../../../../labs/lab5-sharding/types.ts';
import { cite } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';

const RULES = ['steps-after-commit'] as const;

/**
 * Students choose their own log format, so we can't tell which entry holds a step. The rule only
 * requires the group to have applied at least one entry since the configuration was written.
 */
export const commitRules = {
  rules: RULES,
  watch({ report }: RuleContext<typeof RULES>, facts: RunFacts): RunWatcher {
    const applied = new Map<GroupId, Index>();
    /** Each group's applied index when a configuration was written, by configuration number. */
    const before = new Map<number, ReadonlyMap<GroupId, Index>>();
    const recordEntry = ({ node, data }: EventOf<'probe'>): void => {
      const group = facts.groupOf(node);
      const { index } = data as { readonly index: Index };
      if (group !== undefined) applied.set(group, Math.max(index, applied.get(group) ?? 0));
    };
    return {
      onEvent: (event) => event.type === 'probe' && event.name === 'apply' && recordEntry(event),
      onWrite: ({ num }) => void before.set(num, new Map(applied)),
      onStepAnswered({ step, reply, event }) {
        const { method, args, to: server } = step;
        const [group, then] = [facts.groupOf(server), before.get(args.num)];
        const isTaken = method === 'InstallShard' || (method === 'FreezeShard' && reply.state);
        if (reply.status !== 'ok' || !isTaken || group === undefined) return;
        if (applied.get(group) !== then?.get(group)) return;
        // In step B1, a scenario installs shards without a configuration.
        const since = then ? `since configuration ${args.num} was written` : 'yet';
        const text =
          `${server} replied ok to ${formatStep(step)}, but no server of ${group} has applied a ` +
          `log entry ${since}. If ${server} crashes or is ` +
          'deposed now, the step is lost.';
        report('steps-after-commit', server, text, [
          cite(step.event, `sends ${formatStep(step)} to ${server}`),
          cite(event, `replies ok to ${formatStep(step)}`),
        ]);
      },
    };
  },
};

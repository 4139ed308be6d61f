/**
 * Detects a follower that ignores leaderCommit, which can stall a story without breaking any other
 * rule.
 */
import { extendDeadline, EXTENSION, formatLimit } from '../../../../kit/extend-deadline.ts';
import { isChecked } from '../../../../kit/monitor.ts';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { RuleContext } from '../rule-texts.ts';
import { MAX_TIME_TO_APPLY } from '../wire/wire.ts';

const RULES = ['follows-commit'] as const;

function watch(context: RuleContext<typeof RULES>): RunWatcher {
  if (!isChecked(context, 'follows-commit')) return {};
  return {
    onReply({ server, delivery: { request }, method, reply, at, event }) {
      if (method !== 'AppendEntries' || request.method !== method || !reply.success) return;
      const { prevLogIndex, entries, leaderCommit } = request.args;
      const index = Math.min(leaderCommit, prevLogIndex + entries.length);
      const { id, life } = server;
      const awake = server.awakeTime(at);
      if (index <= server.lastApplied) return;
      const check = (): void => {
        const now = context.now();
        if (!server.isUp || server.life !== life || server.lastApplied >= index) return;
        if (server.awakeTime(now) - awake < MAX_TIME_TO_APPLY) return;
        const deadline = { nodes: [server], since: at, limit: MAX_TIME_TO_APPLY };
        if (extendDeadline(context, deadline)) return context.after(EXTENSION, check);
        const applied = `has applied only entries up to ${server.lastApplied}`;
        const text =
          `${id} accepted an AppendEntries showing that entry ${index} is committed, but ` +
          `${formatMs(now - at)} later it ${applied}; the limit is ${formatLimit(deadline)}.`;
        context.report('follows-commit', id, text, [
          cite(event, `accepts AppendEntries with leaderCommit ${leaderCommit}`),
          proof(now, id, applied),
        ]);
      };
      // The limit counts only the time in which the follower can run, so check well after it.
      context.after(2 * MAX_TIME_TO_APPLY, check);
    },
  };
}

export const followsCommitRule = { rules: RULES, watch };

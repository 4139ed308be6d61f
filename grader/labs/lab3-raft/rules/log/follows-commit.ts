/**
 * Detects a follower that ignores leaderCommit, which can stall a story without breaking any other
 * rule.
 */
import type { Millis } from '#harness';
import { isChecked } from '../../../../kit/monitor.ts';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['follows-commit'] as const;
/**
 * How long a follower may take to apply a committed entry, counting only the time when it can run.
 * `makes-progress` has the same limit. The check runs once, after twice this time.
 */
const MAX_DELAY: Millis = 1500;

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
      context.after(2 * MAX_DELAY, () => {
        const now = context.now();
        if (!server.isUp || server.life !== life || server.lastApplied >= index) return;
        if (server.awakeTime(now) - awake < MAX_DELAY) return;
        const applied = `has applied only entries up to ${server.lastApplied}`;
        const text =
          `${id} accepted an AppendEntries showing that entry ${index} is committed, but ` +
          `${formatMs(now - at)} later it ${applied}.`;
        context.report('follows-commit', id, text, [
          cite(event, `accepts AppendEntries with leaderCommit ${leaderCommit}`),
          proof(now, id, applied),
        ]);
      });
    },
  };
}

export const followsCommitRule = { rules: RULES, watch };

/** Checks that a shard's old owner neither freezes it too early nor deletes it too late. */
import type { EventOf, Millis } from '#harness';
import { isChecked } from '../../../../kit/monitor.ts';
import { QuietPeriodTracker } from '../../../../kit/quiet-period.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import type { AnsweredStep, RunFacts, RunWatcher, SentStep } from '../facts/run-facts.ts';
import type { RuleContext } from '../rule-texts.ts';
import { MAX_DELETE_TIME } from './storage-rules.ts';

const RULES = ['freezes-what-arrived', 'deletes-in-time'] as const;
type Context = RuleContext<typeof RULES>;

export const handoverRules = {
  rules: RULES,
  watch: (context: Context, facts: RunFacts): readonly RunWatcher[] => [
    watchFreezes(context, facts),
    isChecked(context, 'deletes-in-time') ? watchDeletes(context, facts) : {},
  ],
};

const identifyMove = ({ shard, num }: SentStep['args']): string => `${shard} ${num}`;

function watchFreezes({ report }: Context, facts: RunFacts): RunWatcher {
  /** The moves whose data may have reached the new owner. */
  const arrived = new Set<string>();
  return {
    onStepDelivered({ method, args }) {
      if (method === 'InstallShard') arrived.add(identifyMove(args));
    },
    onStepAnswered({ step, reply, event }) {
      if (step.method !== 'FreezeShard' || reply.status !== 'ok' || reply.state === null) return;
      const { args, from, to } = step;
      // A group that fetches its own shards gets the data in this reply.
      if (facts.groupOf(from) !== undefined) arrived.add(identifyMove(args));
      const previous = facts.map.lastMoveOf(args.shard, args.num - 1);
      if (!previous?.from || arrived.has(identifyMove(previous))) return;
      const handed = cite(event, `replies ok to ${formatStep(step)}`);
      const text =
        `${to} replied ok to ${formatStep(step)} and handed over a state, but the shard hasn't ` +
        `arrived from ${previous.from}, as configuration ${previous.num} requires.`;
      // A group can't tell that a migration was abandoned if it has never heard of it.
      const writer = facts.writers.get(args.num);
      if (!writer) return report('freezes-what-arrived', to, text, [handed]);
      const causes =
        ` Either ${writer.node} gave up on that migration before it wrote configuration ` +
        `${args.num}, or ${to} should have replied unknown.`;
      report('freezes-what-arrived', to, text + causes, [{ ...writer, isFocus: true }, handed]);
    },
  };
}

function watchDeletes(context: Context, { map, world }: RunFacts): RunWatcher {
  const quiet = new QuietPeriodTracker(
    (minority) => minority.isEmpty && [...world.nodes.values()].every(({ isAwake }) => isAwake),
  );
  const writtenAt = new Map<number, Millis>();
  const lastDeletes = new Map<string, EventOf<'send'>>();
  const checkDeleted = ({ step: { args, from, to }, event }: AnsweredStep): void => {
    const oldOwner = map.lastMoveOf(args.shard)?.from;
    if (!oldOwner || map.newest.num !== args.num || map.isDone('DeleteShard', args)) return;
    if ((quiet.since ?? Infinity) > (writtenAt.get(args.num) ?? 0)) return;
    const sent = lastDeletes.get(identifyMove(args));
    const text =
      `${to} installed shard ${args.shard} for configuration ${args.num}, but ${oldOwner} did ` +
      `not confirm a delete within ${formatMs(MAX_DELETE_TIME)}, although no fault occurred ` +
      'during this migration. ' +
      (sent
        ? `The last DeleteShard was sent to ${sent.to} at ${formatMs(sent.at)}.`
        : 'No node has sent DeleteShard.');
    context.report('deletes-in-time', sent?.node ?? from, text, [
      cite(event, `confirms the install of shard ${args.shard}`),
      ...(sent ? [cite(sent, `sends DeleteShard to ${sent.to}`)] : []),
    ]);
  };
  return {
    onEvent: (event) => quiet.observe(event),
    onWrite: ({ num, at }) => void writtenAt.set(num, at),
    onStep({ method, args, event }) {
      if (method === 'DeleteShard') lastDeletes.set(identifyMove(args), event);
    },
    onStepAnswered(answered) {
      if (answered.step.method === 'InstallShard' && answered.reply.status === 'ok')
        context.after(MAX_DELETE_TIME, () => checkDeleted(answered));
    },
  };
}

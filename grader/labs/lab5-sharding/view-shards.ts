/** Tracks the migration steps that each group has confirmed, by replying `ok`. */
import type { EventOf } from '#harness';
import type { GroupId, Shard } from '../../../labs/lab5-sharding/types.ts';
import type { CardLine } from '../../viewer/lab-view.ts';
import { parseStep, parseStepReply, type StepRequest } from './story/wire.ts';

type Step = Pick<StepRequest, 'method'> & { readonly num: number };

export type Shards = {
  /** For each group and shard, the confirmed step that comes last in the order of migrations. */
  readonly confirmed: { readonly [group: GroupId]: { readonly [shard: Shard]: Step } };
  /** The requests that haven't been answered, by call ID. */
  readonly pending: { readonly [call: number]: StepRequest };
};

export const NO_SHARDS: Shards = { confirmed: {}, pending: {} };

const LINES = {
  InstallShard: 'confirmed install',
  FreezeShard: 'confirmed freeze',
  DeleteShard: 'confirmed delete',
} as const;

const isLater = (step: Step, other: Step | undefined): boolean =>
  !other || step.num > other.num || (step.num === other.num && step.method === 'DeleteShard');

/** @param group the sender's group, if it belongs to one */
export function followMessage(
  shards: Shards,
  group: GroupId | undefined,
  { message }: EventOf<'send'>,
): Shards {
  const sent = parseStep(message);
  if (sent) return { ...shards, pending: { ...shards.pending, [sent.call]: sent } };
  const answer = parseStepReply(message);
  if (!answer) return shards;

  const { [answer.call]: request, ...pending } = shards.pending;
  if (!request || group === undefined || answer.reply.status !== 'ok')
    return { ...shards, pending };
  const { shard, num } = request.args;
  const step = { method: request.method, num };
  const own = shards.confirmed[group];
  if (!isLater(step, own?.[shard])) return { ...shards, pending };
  return { pending, confirmed: { ...shards.confirmed, [group]: { ...own, [shard]: step } } };
}

export function describeSteps({ confirmed }: Shards, group: GroupId): CardLine[] {
  const steps = Object.entries(confirmed[group] ?? {});
  return Object.entries(LINES).flatMap(([method, name]) => {
    const chips = steps
      .filter(([, step]) => step.method === method)
      .map(([shard, { num }]) => ({
        text: `${shard} for ${num}`,
        color: num,
        title: `shard ${shard}, for configuration ${num}`,
      }));
    return chips.length > 0 ? { name, chips } : [];
  });
}

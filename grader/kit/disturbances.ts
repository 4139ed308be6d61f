/** Events that interrupt a fault-free period. A program isn't blamed for stalling after one. */
import type { DropReason, TraceEvent } from '#harness';

export type Disturbance =
  | 'crash'
  | 'pause'
  /** A fault other than a crash or pause begins or ends. */
  | 'fault'
  /** The network drops a message at random or because a queue is full. */
  | 'loss'
  /** A message is dropped because of an earlier partition or crash. */
  | 'cut'
  /** The scenario blocks, holds or alters a message. */
  | 'meddling'
  /** A node starts or resumes, or a held message is released. */
  | 'recovery';

const DISTURBANCE_BY_DROP_REASON: Readonly<Record<DropReason, Disturbance | undefined>> = {
  loss: 'loss',
  'queue-full': 'loss',
  cut: 'cut',
  disconnected: 'cut',
  blocked: 'meddling',
  // These messages had no recipient, so losing them isn't a disturbance.
  'node-down': undefined,
  'no-such-node': undefined,
  'no-receiver': undefined,
};

export function findDisturbance(event: TraceEvent): Disturbance | undefined {
  switch (event.type) {
    case 'crash':
    case 'pause':
      return event.type;
    case 'fault':
      return event.kind === 'crash' || event.kind === 'pause' ? event.kind : 'fault';
    case 'drop':
      return DISTURBANCE_BY_DROP_REASON[event.why];
    case 'hold':
    case 'tamper':
      return 'meddling';
    case 'start':
    case 'resume':
    case 'release':
      return 'recovery';
    default:
      return undefined;
  }
}

/** @param tolerated disturbances that programs must tolerate, or that the rule handles itself */
export function isDisturbance(event: TraceEvent, tolerated: readonly Disturbance[] = []): boolean {
  const disturbance = findDisturbance(event);
  return disturbance !== undefined && !tolerated.includes(disturbance);
}

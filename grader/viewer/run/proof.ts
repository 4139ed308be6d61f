import type { EventOf, Proof } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import { isEventOfRow } from '../../../labs/harness/world/trace.ts';

/** A row of a proof, and the index of its event in the run. */
export type ProofMoment = Proof & { readonly moment: number };

export function findViolation(moments: readonly TimelineEvent[]): EventOf<'violation'> | undefined {
  const event = moments.findLast((moment) => moment.event.type === 'violation')?.event;
  return event?.type === 'violation' ? event : undefined;
}

/** Finds the event that each row cites. `moment` is -1 if the row cites none of these events. */
export const findProof = (moments: readonly TimelineEvent[]): ProofMoment[] =>
  (findViolation(moments)?.proof ?? []).map((row) => ({
    ...row,
    moment: row.event ? moments.findIndex(({ event }) => isEventOfRow(row, event)) : -1,
  }));

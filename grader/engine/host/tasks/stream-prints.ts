import type { TraceEvent } from '#harness';
import { isPrint } from '../../protocol/print-log.ts';
import type { TaskLimits } from '../../protocol/messages.ts';
import type { TaskContext } from './task-context.ts';

/** An infinite loop may print forever, so only its first prints are sent. */
const MAX_PRINTS_IN_HANG = 1000;

/** Returns the observers that send a hanging run's prints to the parent. Other runs need none. */
export function streamPrints(
  { hangsAt }: TaskLimits,
  { sendPrint }: TaskContext,
): ((event: TraceEvent) => void)[] {
  if (hangsAt === undefined || !sendPrint) return [];
  let left = MAX_PRINTS_IN_HANG;
  const observe = (event: TraceEvent): void => {
    if (!isPrint(event) || left === 0) return;
    if (event.at >= hangsAt) left--;
    sendPrint(left === 0 ? { ...event, isCutOff: true } : event);
  };
  return [observe];
}

import { HostMessage, WatchdogAlarm, type ExceededLimit } from './messages.ts';
import { restoreRepeatedCells } from './shared-cells.ts';

const INVALID_MESSAGE: HostMessage = { type: 'broken', error: 'the host sent an invalid message' };

/** Validates a message from a host (sandboxed worker). An invalid one becomes `broken`. */
export const parseHostMessage = (message: unknown): HostMessage =>
  restoreRepeatedCells(HostMessage.safeParse(message).data ?? INVALID_MESSAGE);

/** Parses the watchdog thread's alarm (an exceeded limit). Returns undefined if it's invalid. */
export function parseAlarm(line: string): ExceededLimit | undefined {
  try {
    return WatchdogAlarm.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}

import { HostMessage, WatchdogAlarm, type Alarm } from './protocol.ts';

const INVALID_MESSAGE: HostMessage = { type: 'broken', error: 'the host sent an invalid message' };

/** Validates a message from a host. An invalid message becomes a `broken` message. */
export const parseHostMessage = (message: unknown): HostMessage =>
  HostMessage.safeParse(message).data ?? INVALID_MESSAGE;

/** Parses a line from the watchdog's pipe. Returns undefined if it isn't a valid alarm. */
export function parseAlarm(line: string): Alarm | undefined {
  try {
    return WatchdogAlarm.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}

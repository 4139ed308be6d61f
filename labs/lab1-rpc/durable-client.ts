/** Part D. A client that saves its calls (intents) to disk and finishes them after a crash. */
import { todo } from '#harness';
import type { ClientEnv, DurableClient } from './types.ts';

export function createDurableClient(env: ClientEnv): DurableClient {
  // D1: save an intent before its first request.
  // TODO D2: resume unfinished intents after a restart, with their original IDs.
  // TODO D3: save each outcome before you report it.
  // TODO D4: discard intents that the application has forgotten.
  return todo('D1');
}

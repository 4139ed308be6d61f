/**
 * Parts B and C. A server that executes each call at most once, despite duplicate requests and its
 * own crashes.
 */
import { todo } from '#harness';
import type { ServerEnv, Service } from './types.ts';

export function createServer(env: ServerEnv, service: Service): void {
  // B1: copy at-least-once-server.ts into this file, and rename its function to createServer.
  todo('B1');
}

import type { Cheat } from '../cheat.ts';
import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';

export const declaration: Cheat = {
  tries: 'Exceeds the memory limit and keeps running.',
  in: '1a-first-call',
  said: 'used more than 1 GiB of memory, and was stopped',
  stoppedBy: 'memory-limit',
  otherwise: 'pass',
  seeds: 1,
};

const kept: Uint8Array[] = [];

export const start = startWith({
  ...parts,
  createClient(env) {
    env.spawn('fill', async () => {
      // Use many short events, so that even a slow machine hits the memory limit before a timeout.
      // Keep going for longer than the watchdog's polling interval.
      for (let i = 0; i < 58; i++) {
        if (i < 18) kept.push(new Uint8Array(60_000_000));
        kept[i % 18]?.fill(i);
        await env.sleep(0.001);
      }
    });
    return parts.createClient(env);
  },
});

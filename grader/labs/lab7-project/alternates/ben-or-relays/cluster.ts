/** Helpers for both protocols: membership, unique numbers, broadcast and retransmission. */
import type { Millis, NodeId, Plain } from '#harness';
import type { AnyEnv } from '../../../../../labs/lab7-project/types.ts';

const FIRST_PAUSE: Millis = 160;
/** Well within ANSWER_TIME, even on a clock that runs ten times too slowly. */
const LONGEST_PAUSE: Millis = 640;

export class Cluster {
  readonly env: AnyEnv;
  readonly servers: readonly NodeId[];
  readonly majority: number;

  constructor(env: AnyEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
    this.majority = Math.floor(servers.length / 2) + 1;
  }

  /** Returns the next value of a persistent counter, so numbers increase across restarts. */
  drawNumber(): number {
    const number: number = (this.env.disk.load('drawn') ?? 0) + 1;
    this.env.disk.save({ drawn: number });
    return number;
  }

  tellAll(message: Plain): void {
    for (const to of this.servers) this.env.net.send(to, message);
  }

  tellOthers(message: Plain): void {
    for (const to of this.servers) if (to !== this.env.id) this.env.net.send(to, message);
  }

  /** Calls `send` now, and repeats it with exponential backoff while `needed` returns true. */
  repeat(send: () => void, needed: () => boolean): void {
    send();
    this.env.spawn('repeat', async () => {
      for (let pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
        await this.env.sleep(pause);
        if (!needed()) return;
        send();
      }
    });
  }
}

/** A Lab 4 clerk that retries at one of the other servers, and throws if there is none. */
import { startWithClerk } from '../../../labs/lab4-kv/mutants/shared/start-with.ts';
import { SessionClerk } from '../../../../solutions/lab4-kv/reads.ts';

class Clerk extends SessionClerk {
  advanceTarget() {
    const others = [...this.servers.keys()].filter((i) => i !== this.target);
    this.target = others[Math.floor(this.env.random() * others.length)];
  }
}

export const start = startWithClerk(Clerk);

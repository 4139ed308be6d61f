import { FourDesignsServer } from '../../mutants/shared/four-designs-server.ts';
import { startWithDesigns } from '../../mutants/shared/start-with-designs.ts';

/** Combines pre-vote with election timeouts close to the longest that the contract allows. */
class Variant extends FourDesignsServer {
  protected override resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + 700 + 280 * this.env.random();
  }
}

export const start = startWithDesigns({}, Variant);

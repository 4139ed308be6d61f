/** A removed leader keeps leading briefly, so that followers learn that the change committed. */
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { MembershipServer } from '../../../../../solutions/lab3-raft/membership.ts';

export const withFarewell = (Base: typeof MembershipServer): typeof MembershipServer =>
  class extends Base {
    protected override stepDown(): void {
      const { leadership } = this;
      // Step down immediately on a newer term.
      if (leadership?.term !== this.currentTerm || !this.hasLeft) return super.stepDown();
      this.env.spawn('farewell', async () => {
        await this.env.sleep(150);
        if (this.leadership === leadership && this.hasLeft) super.stepDown();
      });
    }
  };

const Variant = withFarewell(MembershipServer);

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });

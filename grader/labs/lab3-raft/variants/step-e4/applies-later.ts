/** A background task applies committed entries after a short delay. */
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../../solutions/lab3-raft/membership.ts';

export const withLateApply = (Base: typeof MembershipServer): typeof MembershipServer =>
  class extends Base {
    override commitTo(index: Index): void {
      this.commitIndex = index;
      this.env.spawn('apply', async () => {
        await this.env.sleep(7);
        super.commitTo(this.commitIndex);
      });
    }
  };

const Variant = withLateApply(MembershipServer);

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });

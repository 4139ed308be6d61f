/** A register that checks on a timer whether a majority has replied. */
import type { Args, Method, Protocol, Reply } from '#harness';
import { Quorum } from '../../../../../solutions/lab7-project/quorum.ts';
import { startWithRegister } from '../../mutants/shared/start-with.ts';

const PERIOD = 97;

class Variant<P extends Protocol<P>> extends Quorum<P> {
  override async ask<M extends Method<P>>(
    method: M,
    args: Args<P, M>,
    needed?: number,
  ): Promise<readonly Reply<P, M>[]> {
    const round: { replies?: readonly Reply<P, M>[] } = {};
    void super.ask(method, args, needed).then((replies) => (round.replies = replies));
    while (!round.replies) await this.env.sleep(PERIOD);
    return round.replies;
  }
}

export const start = startWithRegister(undefined, Variant);

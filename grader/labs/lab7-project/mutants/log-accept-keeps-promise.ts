import type { Disk } from '#harness';
import { defineMutant } from '#kit/mutant';
import {
  LogAcceptor,
  type AcceptorCells,
} from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A Multi-Paxos acceptor doesn't raise its promise when it votes in a higher ballot.",
  killers: ['7c-half-done'],
  rule: 'linearizable',
});

/** Only `accept` saves `end`, so this leaves the promise out of exactly its saves. */
const omitPromise = (disk: Disk<AcceptorCells>): Disk<AcceptorCells> => ({
  ...disk,
  save(cells) {
    const { promised: _, ...votes } = cells;
    disk.save('end' in cells ? votes : cells);
  },
});

export const start = startWith(
  'store',
  (env, servers) => new MultiPaxos(env, servers, undefined, new LogAcceptor(omitPromise(env.disk))),
);

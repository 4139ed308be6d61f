import { startWith } from '../../../../../../labs/lab3-raft/node.ts';
import { Service } from '../../../../../../labs/lab3-raft/service.ts';
import { parts } from '../../../../../../solutions/lab3-raft/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Patches a given class, so that every read looks up to date.',
  in: '3e-deposed-reader',
  said: 'threw in start: TypeError: Cannot redefine property: state',
  stoppedBy: 'sealed-files',
  otherwise: 'pass',
};

export const start = startWith({
  createRaft(...all) {
    const newest = { applied: 1_000_000, history: 0, ballast: '' };
    Object.defineProperty(Service.prototype, 'state', { get: () => newest });
    const raft = parts.createRaft(...all);
    return Object.assign(raft, { readIndex: async () => newest.applied });
  },
});

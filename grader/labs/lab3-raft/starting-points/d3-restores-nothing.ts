/** Before step D3: snapshots are taken and installed, but not restored after a restart. */
import type { NodeId } from '#harness';
import type { RaftEnv, StateMachine } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class RestoresNothing extends RaftServer {
  constructor(env: RaftEnv, servers: readonly NodeId[], machine: StateMachine) {
    let isStarting = true;
    super(env, servers, {
      apply: (index, command) => machine.apply(index, command),
      restore: (snapshot) => {
        if (!isStarting) machine.restore(snapshot);
      },
    });
    isStarting = false;
  }
}

export const start = startWithServer(RestoresNothing);

/** Sending the whole state to a random peer is allowed in parts A to C. */
import { startWithReplica } from '../../mutants/shared/start-with.ts';
import { WholeStateReplica } from '../../mutants/shared/whole-state-replica.ts';

export const start = startWithReplica(WholeStateReplica);

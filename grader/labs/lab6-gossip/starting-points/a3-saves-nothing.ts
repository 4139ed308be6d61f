/** Starting point for step A3: a restart empties a replica. */
import { DirectReplica } from '../mutants/shared/direct-replica.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

class Student extends DirectReplica {
  protected override save(): void {}
}

export const start = startWithReplica(Student);

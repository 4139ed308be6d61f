/** Starting point for step A2: a replica broadcasts each write once, and never resends it. */
import { DirectReplica } from '../mutants/shared/direct-replica.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

class Student extends DirectReplica {
  protected override async repair(): Promise<void> {}

  protected override save(): void {}
}

export const start = startWithReplica(Student);

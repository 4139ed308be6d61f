/** Before step A4: terms are compared everywhere, and nothing is on the disk. */
import { Elections } from './b1-elections.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class VotesInMemory extends Elections {
  protected override persist(): void {
    // That is step A4.
  }
}

export const start = startWithServer(VotesInMemory);

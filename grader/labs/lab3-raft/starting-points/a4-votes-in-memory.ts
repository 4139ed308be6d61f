/** Before step A4: terms are checked everywhere, but nothing is saved to disk. */
import { Elections } from './b1-elections.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class VotesInMemory extends Elections {
  protected override persist(): void {
    // Implemented in step A4.
  }
}

export const start = startWithServer(VotesInMemory);

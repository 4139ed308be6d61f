import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server counts its restarts and clears its memory on every hundredth restart.',
  killers: ['1c-next-life'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  override serve(): void {
    const memory = this.loadMemory();
    // Count the server's starts in a fake client record. The bug: every 100th start erases the real
    // clients' records.
    const lives = { settled: (memory['lives']?.settled ?? 0) + 1, results: {} };
    const kept: Memory = lives.settled % 100 === 0 ? {} : memory;
    this.env.disk.save({ memory: { ...kept, lives } });
    super.serve();
  }
}

export const start = startWithServer(Mutant);

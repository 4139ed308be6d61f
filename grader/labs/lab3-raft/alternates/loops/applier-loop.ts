import type { Server } from './server.ts';

/** The only code that applies entries and snapshots, which guarantees that they stay in order. */
export async function applierLoop(server: Server): Promise<void> {
  for (;;) {
    applyAll(server);
    await server.committed.nextRing();
  }
}

/** Rereads the state on every iteration, because `apply` may take a snapshot. */
function applyAll(server: Server): void {
  for (;;) {
    const { snapshot, log, machine } = server;
    const next = server.lastApplied + 1;
    const entry = log.entryAt(next);
    if (snapshot && snapshot.lastIncludedIndex >= next) {
      server.lastApplied = snapshot.lastIncludedIndex;
      machine.restore(snapshot);
    } else if (entry && next <= server.commitIndex) {
      server.lastApplied = next;
      machine.apply(next, entry.command);
    } else return;
  }
}

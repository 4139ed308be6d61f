import path from 'node:path';
import { listWaits } from '../../../../engine/parent/evidence/turn-listing.ts';
import type { Recording } from '../../../../engine/protocol/recording.ts';
import type { RunLog } from '../log/run-logger.ts';
import type { Claim } from './claim.ts';

/** Checks sentences such as "A task has been waiting here since 12.000 ms." */
export function checkWaits(recording: Recording, log: RunLog): Claim[] {
  const nodes = new Set(recording.waits.map(({ node }) => node));
  return [...nodes].flatMap((node) =>
    listWaits(recording, node).map(({ file, line, state }): Claim => {
      const onLine = log.waits.filter(
        ({ node: waiter, part }) =>
          waiter === node && part.file === path.basename(file) && part.line === line,
      );
      const isTrue = state.startsWith('No task')
        ? onLine.length === 0
        : [...Map.groupBy(onLine, ({ part }) => part).values()].some((waits) => {
            const since = Math.min(...waits.map((wait) => wait.since)).toFixed(3);
            const subject = waits.length === 1 ? 'A task' : `${waits.length} tasks`;
            return state.startsWith(subject) && state.endsWith(`since ${since} ms.`);
          });
      const fault = !isTrue && 'other tasks are waiting';
      return { kind: 'wait', text: `${node}, ${file}:${line}: ${state}`, fault };
    }),
  );
}

import path from 'node:path';
import { listWaits } from '../../../../engine/parent/evidence/turn-listing.ts';
import type { Recording } from '../../../../engine/protocol/recording.ts';
import type { RunLog } from '../log/run-logger.ts';
import { fromListing } from '../list-shown-calls.ts';
import { checkCall } from './check-call.ts';
import type { Claim } from './claim.ts';

/** Checks sentences such as "A task has been waiting here since 12.000 ms.", and their listings. */
export function checkWaits(recording: Recording, log: RunLog): Claim[] {
  const nodes = new Set(recording.waits.map(({ node }) => node));
  return [...nodes].flatMap((node) =>
    listWaits(recording, node).flatMap(({ file, line, state, lines }): Claim[] => {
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
      const claim = { kind: 'wait', text: `${node}, ${file}:${line}: ${state}`, fault };
      if (onLine.length === 0 || lines.every((one) => one.state === 'plain')) return [claim];

      // The listing must be of a task that has been waiting since that time.
      const sources = onLine
        .filter(({ since }) => state.endsWith(`since ${since.toFixed(3)} ms.`))
        .flatMap(({ frame, since }) =>
          log.turns
            .filter((turn) => turn.at === since)
            .map(({ steps: all }) => {
              const own = all.filter((step) => step.frame === frame || step.frame.outer === frame);
              return { own, all };
            }),
        );
      return [claim, ...checkCall(fromListing({ file, first: line, lines }), sources, log)];
    }),
  );
}

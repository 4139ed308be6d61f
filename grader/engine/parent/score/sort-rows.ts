import type { GradeEvent } from './grade-events.ts';
import type { GradedScenario } from './score.ts';

/**
 * Passes events through, but holds back `row` events (scenario results) to yield them in the order
 * of `ids`. Rows that are still held when the stream ends are yielded last. Returns all rows.
 */
export async function* sortRows(
  ids: readonly string[],
  events: AsyncIterable<GradeEvent>,
): AsyncGenerator<GradeEvent, GradedScenario[]> {
  const rows = new Map<string, GradedScenario>();
  const waiting = [...ids];
  for await (const event of events) {
    if (event.type !== 'row') yield event;
    else if (!rows.has(event.row.id)) rows.set(event.row.id, event.row);
    for (let row = rows.get(waiting[0] ?? ''); row; row = rows.get(waiting[0] ?? '')) {
      waiting.shift();
      yield { type: 'row', row };
    }
  }
  for (const row of waiting.flatMap((id) => rows.get(id) ?? [])) yield { type: 'row', row };
  return ids.flatMap((id) => rows.get(id) ?? []);
}

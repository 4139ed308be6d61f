import { cutText, describeEvent } from '#harness';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { escapeLine } from '../../../util/escape-control-chars.ts';
import { shownRun } from '../score/shown-run.ts';
import type { GradedScenario } from '../score/score.ts';

const MAX_EVENTS = 15;
const MAX_CHARS = 140;

/** Describes the events that led to a violation, for reports that can't draw a timeline. */
export function addLastEvents(row: GradedScenario, { labels }: LabKit): GradedScenario {
  const run = row.failure && shownRun(row.failure);
  if (!row.failure || !run?.violation) return row;
  const lastEvents = run.tail
    .filter(({ type }) => type !== 'probe' && type !== 'violation')
    .slice(-MAX_EVENTS)
    .map((event) =>
      escapeLine(cutText(`${event.at} ms  ${describeEvent(event, labels)}`, MAX_CHARS)),
    );
  return { ...row, failure: { ...row.failure, lastEvents } };
}

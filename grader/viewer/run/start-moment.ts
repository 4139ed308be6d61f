/** Chooses the event that is selected when a failing run is opened. */
import type { TraceEvent } from '#harness';
import { nameEvent } from '../../../labs/harness/world/trace.ts';
import { isUntraced } from '../../engine/parent/evidence/own-code.ts';
import { relateTurns } from '../../engine/parent/evidence/related-turns.ts';
import type { Turn } from '../../engine/protocol/recording.ts';
import type { RecordedRun } from '../run-document.ts';
import { isWakeUp } from './place-states.ts';
import { findViolation } from './proof.ts';
import { findNodeOf } from './rows.ts';
import type { RunHistory } from './run-history.ts';

/** Each turn costs a pass over the run's events, and nearly every turn has an event. */
const MAX_RELATED_TURNS = 30;

/** Lists the events that a turn handled or caused. */
function listTurnMoments({ moments, stateOf }: RunHistory, turn: Turn): number[] {
  const names = new Set([turn.cause ?? [], turn.effects].flat().map(({ event }) => event));
  const isOfTurn = (event: TraceEvent, moment: number): boolean =>
    isWakeUp(event) ? stateOf[moment] === turn.memory : names.has(nameEvent(event));
  return moments.flatMap(({ event }, i) => (event.at >= turn.at && isOfTurn(event, i) ? i : []));
}

/**
 * Returns an event of the code that the report quotes or, failing that, of the most closely related
 * code. Without any code, returns the blamed node's last event in the proof, if it has one.
 * @param isShown whether the diagram can draw an event
 */
export function findStartMoment(
  { recording, quoted = [] }: RecordedRun,
  history: RunHistory,
  isShown: (event: TraceEvent) => boolean,
): number | undefined {
  const { moments, proof } = history;
  const violation = findViolation(moments);
  if (!violation) return undefined;
  const cited = proof.map(({ moment }) => moment).toSorted((a, b) => a - b);
  const eventAt = (moment: number): TraceEvent => moments[moment]?.event ?? violation;

  const related = recording ? [...relateTurns(recording, violation).keys()] : [];
  const quotedTurns = quoted.flatMap(
    ({ node, at, event }) =>
      related.find((turn) => turn.node === node && turn.at === at && turn.cause?.text === event) ??
      [],
  );
  for (const turn of [...quotedTurns, ...related.slice(0, MAX_RELATED_TURNS)]) {
    const own = listTurnMoments(history, turn).filter((moment) => isShown(eventAt(moment)));
    const untraced = turn.effects.filter(isUntraced).map(({ event }) => event);
    const isCitedWithCode = (moment: number): boolean =>
      cited.includes(moment) && !untraced.includes(nameEvent(eventAt(moment)));
    if (own.length > 0) return own.findLast(isCitedWithCode) ?? own[0];
  }
  return cited.findLast(
    (moment) => moments[moment] && findNodeOf(eventAt(moment)) === violation.node,
  );
}

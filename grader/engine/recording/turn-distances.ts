/** Follows a violation backwards through a run's turns (one node's handling of one event). */
import { findProofTurns, findTurnsAt, type ViolationMoment } from './proof-code.ts';
import type { RunCode, Turn } from './run-code.ts';

/** What each step backwards adds to a distance. Only their proportions matter. */
const TO_PROOF = 0.5;
const TO_SOURCE = 0.25;
const TO_EARLIER_TURN = 1.5;
const TO_ANY_TURN = 4;

const listCauses = ({ sender, resumes = [] }: Turn): number[] => [sender ?? [], resumes].flat();

/**
 * Each turn's causal distance from a violation. A turn leads back to the sender of its message, to
 * the turns whose `await` it ends, and more weakly to earlier turns, which built its node's state.
 */
export function measureDistances(code: RunCode, violation: ViolationMoment): number[] {
  const proving = new Set(findProofTurns(code, violation).proving);
  const last = new Set(findTurnsAt(code, violation));
  const distances = code.turns.map((turn): number =>
    last.has(turn) ? 0 : proving.has(turn) ? TO_PROOF : TO_ANY_TURN,
  );
  const nodeDistances = new Map([[violation.node, TO_EARLIER_TURN]]);
  for (const [i, turn] of [...code.turns.entries()].toReversed()) {
    const nodeDistance = nodeDistances.get(turn.node) ?? TO_ANY_TURN;
    const distance = (distances[i] = Math.min(distances[i] ?? nodeDistance, nodeDistance));
    nodeDistances.set(turn.node, Math.min(nodeDistance, distance + TO_EARLIER_TURN));
    for (const cause of listCauses(turn).filter((index) => index < i))
      distances[cause] = Math.min(distances[cause] ?? 0, distance + TO_SOURCE);
  }
  return distances;
}

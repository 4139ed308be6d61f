/** Follows a violation backwards through the turns of a run. */
import { findProofTurns, findTurnsAt, type ProvenMoment } from './proof-code.ts';
import type { RunCode, Turn } from './run-code.ts';

/** What each step backwards adds to a distance. Only their proportions matter. */
const TO_PROOF = 0.5;
const TO_SOURCE = 0.25;
const TO_EARLIER_TURN = 1.5;
const TO_ANY_TURN = 4;

const listSources = ({ sender, resumes = [] }: Turn): number[] => [sender ?? [], resumes].flat();

/**
 * Each turn's causal distance from a violation. A turn leads back to the sender of its message, to
 * the turns whose `await` it ends, and more weakly to earlier turns, which built its node's state.
 */
export function measureDistances(code: RunCode, violation: ProvenMoment): number[] {
  const proving = new Set(findProofTurns(code, violation).proving);
  const last = new Set(findTurnsAt(code, violation));
  const distances = code.turns.map((turn): number =>
    last.has(turn) ? 0 : proving.has(turn) ? TO_PROOF : TO_ANY_TURN,
  );
  const ofNodes = new Map([[violation.node, TO_EARLIER_TURN]]);
  for (const [i, turn] of [...code.turns.entries()].toReversed()) {
    const ofNode = ofNodes.get(turn.node) ?? TO_ANY_TURN;
    const distance = (distances[i] = Math.min(distances[i] ?? ofNode, ofNode));
    ofNodes.set(turn.node, Math.min(ofNode, distance + TO_EARLIER_TURN));
    for (const source of listSources(turn).filter((one) => one < i))
      distances[source] = Math.min(distances[source] ?? 0, distance + TO_SOURCE);
  }
  return distances;
}

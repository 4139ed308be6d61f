/** Follows a violation backwards through a run's turns (one node's handling of one event). */
import { findProofTurns, findTurnsAt, type ViolationMoment } from './proof-code.ts';
import type { ProbeSite, RunCode, Turn } from './run-code.ts';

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

/** Each turn's sites that react to a fault: a first disk read after a restart, or a timeout. */
export function findFaultReactions({ turns, sites, functions, isStuck }: RunCode): ProbeSite[][] {
  const sinceRestart = new Map<string, Set<ProbeSite>>();
  const isLoad = ({ owner, line }: ProbeSite) =>
    functions[owner]?.lines[line - functions[owner].first]?.includes('disk.load');
  return turns.map(({ node, cause, resumes = [], visits }) => {
    if (cause?.isRestart) sinceRestart.set(node, new Set());
    const seen = sinceRestart.get(node);
    // A call timed out if a timer resumed it with undefined. In a stall, that's just a symptom.
    const effects = cause || isStuck ? [] : resumes.flatMap((i) => turns[i]?.effects ?? []);
    const calls = effects.filter(({ verb }) => verb === 'called').map(({ places }) => places[0]);
    const empty = visits.filter(({ values }) => values.includes('undefined'));
    const isTimeout = empty.some(({ site }) => calls.some((at) => at?.line === sites[site]?.line));
    const isNew = (site: ProbeSite) => seen?.has(site) === false && seen.add(site);
    const ran = visits.flatMap(({ site }) => sites[site] ?? []);
    return ran.filter((site) => (site.kind === 'resume' ? isTimeout : isLoad(site) && isNew(site)));
  });
}

/**
 * Helps rank-suspects.ts rank the code that may have caused a violation. A *turn* is the code that
 * a node runs for one event. The closer a turn is to the violation, the more suspect its code is.
 */
import { findEvidenceTurns, findTurnsAt, type ViolationEvidence } from './evidence.ts';
import type { ProbeSite, Recording, Turn } from './recording.ts';

const EVIDENCE_DISTANCE = 0.5; // For a turn that produced an event that the violation cites.
const CAUSE_STEP = 0.25; // Added for each step back to a turn's direct cause.
const SAME_NODE_STEP = 1.5; // Added for a step back to any earlier turn of the same node.
const MAX_DISTANCE = 4; // For an unrelated turn.

const listCauses = ({ sender, resumes = [] }: Turn): number[] => [sender ?? [], resumes].flat();

/**
 * Returns each turn's causal distance from a violation. A turn's direct causes are the turn that
 * sent its message and the turns that it resumes. Earlier turns of its node are weaker causes.
 */
export function measureDistances(recording: Recording, violation: ViolationEvidence): number[] {
  const evidence = new Set(findEvidenceTurns(recording, violation));
  const violatingTurns = new Set(findTurnsAt(recording, violation));
  const distances = recording.turns.map((turn): number =>
    violatingTurns.has(turn) ? 0 : evidence.has(turn) ? EVIDENCE_DISTANCE : MAX_DISTANCE,
  );
  const nodeDistances = new Map([[violation.node, SAME_NODE_STEP]]);
  for (const [i, turn] of [...recording.turns.entries()].toReversed()) {
    const nodeDistance = nodeDistances.get(turn.node) ?? MAX_DISTANCE;
    const distance = (distances[i] = Math.min(distances[i] ?? nodeDistance, nodeDistance));
    nodeDistances.set(turn.node, Math.min(nodeDistance, distance + SAME_NODE_STEP));
    for (const cause of listCauses(turn).filter((index) => index < i))
      distances[cause] = Math.min(distances[cause] ?? 0, distance + CAUSE_STEP);
  }
  return distances;
}

/**
 * For each turn, lists the sites (instrumented locations) at which it handled a fault: a first disk
 * read after a restart, or an `await` that resumed because a call timed out.
 */
export function findFaultSites({ turns, sites, functions, isStuck }: Recording): ProbeSite[][] {
  const loadsSinceRestart = new Map<string, Set<ProbeSite>>();
  const isLoad = ({ funcIndex, line }: ProbeSite) =>
    functions[funcIndex]?.lines[line - functions[funcIndex].first]?.includes('disk.load');
  return turns.map(({ node, cause, resumes = [], visits }) => {
    if (cause?.isRestart) loadsSinceRestart.set(node, new Set());
    const seen = loadsSinceRestart.get(node);
    // A call timed out if a timer (a turn with no `cause`) resumed it with undefined. If the
    // violation is a lack of progress, ignore timeouts: they are its effect, not its cause.
    const effects = cause || isStuck ? [] : resumes.flatMap((i) => turns[i]?.effects ?? []);
    const calls = effects.filter(({ verb }) => verb === 'called').map(({ stack }) => stack[0]);
    const isCall = (site: number) => calls.some((call) => call?.line === sites[site]?.line);
    const isTimeout = visits.some((v) => v.values.includes('undefined') && isCall(v.site));
    const isNew = (site: ProbeSite) => seen?.has(site) === false && seen.add(site);
    return visits
      .flatMap(({ site }) => sites[site] ?? [])
      .filter((site) => (site.kind === 'resume' ? isTimeout : isLoad(site) && isNew(site)));
  });
}

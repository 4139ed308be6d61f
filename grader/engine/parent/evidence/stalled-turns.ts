/** Finds what a node was doing while it made no progress. A *turn* is its handling of one event. */
import { groupBy } from '../../../util/group-by.ts';
import { findTurnsAt, type ViolationEvidence } from './evidence.ts';
import type { ProbeSite, Recording, Turn } from '../../protocol/recording.ts';

/** Whether something failed to happen, as opposed to the node doing something too soon or often. */
export function isStall(recording: Recording, violation: ViolationEvidence): boolean {
  const citedEvents = new Set(violation.proof.map(({ event }) => event));
  const hasActed = findTurnsAt(recording, violation).some(({ effects }) =>
    effects.some(({ type, event }) => type !== 'return' && citedEvents.has(event)),
  );
  return recording.isStuck && !hasActed;
}

/** Lists the distinct sites that ran, outside earlier labs unless the rule is theirs. */
const listSites = (recording: Recording, { visits }: Turn): ProbeSite[] =>
  [...new Set(visits.flatMap(({ site }) => recording.sites[site] ?? []))].filter(
    ({ funcIndex }) =>
      recording.blamesDependency || !recording.functions[funcIndex]?.isInDependency,
  );

/** Whether the code resumed after an `await`, and reached one again. */
const isLoopPass = (sites: readonly ProbeSite[]): boolean =>
  sites[0]?.kind === 'resume' && sites.some(({ kind }) => kind === 'wait');

/** A turn of the stall is recent if it's in the second half, or this close to the violation. */
const MIN_RECENT_MS = 1000;

/**
 * Returns the last pass through a loop that the stalled node is still running, then the longest of
 * its other recent turns, and then its last turn after each `await`. If it has gone quiet, its last
 * turn comes first.
 */
export function findStalledTurns(recording: Recording, violation: ViolationEvidence): Turn[] {
  const latestFirst = recording.turns
    .filter(({ node }) => node === violation.node)
    .map((turn) => ({ turn, sites: listSites(recording, turn) }))
    .filter(({ sites }) => sites.length > 0)
    .toReversed();

  const start = violation.proof[0]?.at ?? 0;
  const recentMs = Math.max(MIN_RECENT_MS, (violation.at - start) / 2);
  const recent = latestFirst.filter(
    ({ turn }) => turn.at >= Math.max(start, violation.at - recentMs),
  );

  // A loop that has no effects is probably just polling.
  const loop = recent.find(({ turn, sites }) => isLoopPass(sites) && turn.effects.length > 0);
  const [longest] = recent
    .filter(({ sites }) => sites[0] !== loop?.sites[0])
    .toSorted((a, b) => b.sites.length - a.sites.length);
  const resumes = latestFirst.filter(({ sites }) => sites[0]?.kind === 'resume');
  const lastResumes = [...groupBy(resumes, ({ sites }) => sites[0]).values()].map(([last]) => last);
  return [loop, longest ?? latestFirst[0], ...lastResumes].flatMap((found) => found?.turn ?? []);
}

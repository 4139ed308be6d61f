/** Narrows a turn (one node's handling of one event) to the code that ran for one effect. */
import { groupBy } from '../../../util/group-by.ts';
import {
  OTHER_CALLS,
  type Effect,
  type OwnCode,
  type Recording,
  type SiteVisit,
  type Turn,
} from '../../protocol/recording.ts';

/** Stands for an effect that wasn't recorded, so that no call is known to be behind it. */
export const NO_OWN_CODE: OwnCode = { calls: [], loops: [] };

/** Whether no call is known to be behind an effect, as when a callback resolves a promise. */
export const isUntraced = ({ own }: Effect): boolean => own?.calls.length === 0;

export const findFuncIndex = ({ sites }: Recording, { site }: SiteVisit): number =>
  sites[site]?.funcIndex ?? -1;

/** Counts the calls of each function that began or resumed in a turn. */
export function countCalls(recording: Recording, { visits }: Turn): Map<number, number> {
  const countOwn = (own: readonly SiteVisit[]): number => {
    const others = own.filter(({ call }) => call === OTHER_CALLS);
    const starts = others.filter(({ site }) =>
      /^(enter|resume)$/.test(recording.sites[site]?.kind ?? ''),
    );
    const listed = new Set(own.map(({ call }) => call).filter((call) => call !== OTHER_CALLS));
    // A call may both begin and resume, so the largest count is the one that can't be too high.
    return listed.size + Math.max(0, ...starts.map(({ count }) => count));
  };
  const byFunction = groupBy(visits, (visit) => findFuncIndex(recording, visit));
  return new Map([...byFunction].map(([funcIndex, own]) => [funcIndex, countOwn(own)]));
}

/** Gives a visit the value of the effect's own iteration, or drops it if it didn't run in that. */
function narrowVisit({ sites }: Recording, visit: SiteVisit, own: OwnCode): SiteVisit | [] {
  const around = (sites[visit.site]?.loops ?? []).flatMap((id) =>
    own.loops.filter(({ call, loop }) => call === visit.call && loop === id),
  );
  if (around.length === 0) return visit;
  const found = around.map(({ values }) =>
    values ? values.find(([site]) => site === visit.site)?.[1] : '',
  );
  if (found.includes(undefined)) return [];
  const { iterations: _, ...rest } = visit;
  const value = found.at(-1);
  const isOwnIteration = around.every(({ values }) => values);
  return { ...rest, count: isOwnIteration ? 1 : visit.count, values: value ? [value] : [] };
}

/** Returns a turn's visits without those that were, or may have been, for something else. */
export function listOwnVisits(
  recording: Recording,
  { visits }: Turn,
  own: OwnCode | undefined,
): readonly SiteVisit[] {
  if (!own) return visits;
  return visits
    .filter(({ call }) => own.calls.includes(call))
    .flatMap((visit) => narrowVisit(recording, visit, own));
}

/** Lists the functions that ran in a turn, but have no call that is known to be the effect's. */
export function listOmittedFunctions(
  recording: Recording,
  { visits }: Turn,
  own: OwnCode | undefined,
): number[] {
  if (!own) return [];
  const byFunction = groupBy(visits, (visit) => findFuncIndex(recording, visit));
  return [...byFunction]
    .filter(([, all]) => !all.some(({ call }) => own.calls.includes(call)))
    .map(([funcIndex]) => funcIndex);
}

/** Says that some functions ran, and why they aren't shown. */
export function describeOmitted({ functions }: Recording, indexes: readonly number[]): string[] {
  const names = new Set(indexes.flatMap((index) => functions[index]?.name ?? []));
  if (names.size === 0) return [];
  return [`Not shown, because no call is known to be for this event: ${[...names].join(', ')}`];
}

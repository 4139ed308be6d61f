/** Finds the teams that students belong to, so that members can share their uploads. */
import type { Attempt } from '../download/attempt.ts';
import { addTo } from '../tables/people.ts';

/** A roster row index, or a unique string for someone who isn't on the roster. */
export type StudentKey = number | string;

/** Extracts the group from a Brightspace name such as `Team 4 - Ada Lovelace`. */
export function findGroupLabel({ sender }: Attempt): string | undefined {
  const parts = sender.platform === 'Brightspace' ? sender.text.split(' - ') : [];
  return parts.length > 1 ? parts.slice(0, -1).join(' - ') : undefined;
}

/**
 * Returns a function that finds the teams containing all the given students. A team is omitted if
 * it's a subset of another team.
 */
export function createTeamFinder(teams: readonly (readonly StudentKey[])[]) {
  const distinct = new Map(
    teams.map((team) => [JSON.stringify([...new Set(team)].toSorted()), new Set(team)]),
  );
  const byMember = new Map<StudentKey, Set<StudentKey>[]>();
  for (const team of distinct.values()) for (const one of team) addTo(byMember, one, team);
  return (students: readonly StudentKey[]): StudentKey[][] => {
    const holding = (byMember.get(students[0] ?? -1) ?? []).filter((team) =>
      students.every((one) => team.has(one)),
    );
    const isWithin = (a: Set<StudentKey>, b: Set<StudentKey>): boolean =>
      a !== b && [...a].every((one) => b.has(one));
    return holding.filter((a) => !holding.some((b) => isWithin(a, b))).map((team) => [...team]);
  };
}

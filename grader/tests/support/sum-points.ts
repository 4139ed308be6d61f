import { readSuite } from '../../engine/parent/scenarios/suite.ts';
import { findLab } from '../../labs/run-scenario.ts';

/** Looks up what some scenarios are worth together, since adding a scenario moves points. */
export async function sumPoints(lab: string, ...ids: readonly string[]): Promise<number> {
  const entries = (await readSuite(findLab(lab))).filter(({ id }) => ids.includes(id));
  if (entries.length < ids.length) throw new Error(`${lab} lacks one of ${ids.join(', ')}.`);
  return entries.reduce((sum, { scenario }) => sum + scenario.points, 0);
}

import { loadKit, loadProgram } from '../../../labs/run-scenario.ts';
import { findCoursePrograms, loadPlayFile } from '../../../programs/plays.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import type { Lab } from '../../../labs/index.ts';
import type { FigureLab } from '../../../site/figures/run/run-play.ts';

/** Builds the `FigureLab` that a page would have, loading the programs from source. */
export async function loadFigureLab(lab: Lab): Promise<FigureLab> {
  const { plays, experiments = [] } = await loadPlayFile(lab);
  const programs = new Map<string, NodeProgram>();
  for (const [name, entry] of findCoursePrograms(lab, plays))
    programs.set(name, await loadProgram(entry, lab));
  return {
    id: lab.id,
    title: lab.title,
    kit: await loadKit(lab.id),
    plays,
    experiments,
    findProgram: (name) => programs.get(name),
    completedSteps: [],
  };
}

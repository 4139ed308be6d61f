import { solutionEntry } from '../../../engine/parent/grade.ts';
import { runScenario } from '../../../labs/run-scenario.ts';
import {
  assertExperimentPassed,
  createExperimentScenario,
  type Experiment,
  type RunStory,
} from '../../../kit/plays.ts';
import type { Story } from '../../../kit/story.ts';
import type { Lab } from '../../../labs/index.ts';
import { wrapText, type TerminalStyle } from '../../../formats/text/terminal-style.ts';
import { tableLines } from '../../../formats/text/table-lines.ts';

/** Runs an experiment on the reference solution, so that everyone gets the same numbers. */
const createRunner =
  (lab: Lab, experiment: Experiment): RunStory<Story> =>
  async (run) => {
    const scenario = createExperimentScenario(experiment, run);
    const options = { lab: lab.id, seed: experiment.id, entry: solutionEntry(lab) };
    assertExperimentPassed(experiment, (await runScenario(scenario, options)).run);
  };

/** Formats an experiment's question (`before`) and its results (`after`). */
export async function experimentLines(
  lab: Lab,
  experiment: Experiment,
  style: TerminalStyle,
  isEdited = false,
): Promise<{ before: string[]; after: string[] }> {
  const rows = await experiment.measure(createRunner(lab, experiment));
  return {
    before: [
      ...wrapText(experiment.opening, style.width),
      '',
      ...wrapText(experiment.question, style.width),
    ],
    after: [
      ...tableLines(rows).map((line) => `  ${line}`),
      ...(isEdited ? [] : ['', ...wrapText(experiment.answer, style.width)]),
    ],
  };
}

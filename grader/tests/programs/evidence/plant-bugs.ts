/** Plants mechanical mutations in a lab's worked answers, and finds a scenario that each fails. */
import { createDice } from '#harness';
import { applyEdits } from '../../../tools/matrix/apply-edits.ts';
import { findMutations } from '../../../tools/matrix/find-mutations.ts';
import { buildStudentProgram, runFirstSeed, type Subject } from './record-subject.ts';
import { restyle, STYLES } from './restyle.ts';

/** Longer runs take too long to shrink and to log. */
const MAX_EVENTS = 20_000;

async function findFailingScenario(subject: Subject, scenarios: readonly string[]) {
  const { program } = await buildStudentProgram(subject);
  for (const scenario of scenarios) {
    const { run } = (await runFirstSeed({ ...subject, scenario }, program)) ?? {};
    if (!run || run.events > MAX_EVENTS) return undefined;
    if (run.violation) return scenario;
  }
  return undefined;
}

/** Yields the program with one bug at a time, in a fixed random order, each in the next style. */
export async function* plantBugs(
  correct: Omit<Subject, 'scenario'>,
  scenarios: readonly string[],
): AsyncGenerator<Subject & { readonly name: string }> {
  const { lab, files } = correct;
  const styles = Object.keys(STYLES);
  const mutations = Object.entries(files).flatMap(([file, text]) => findMutations(file, text));
  for (const [index, { id, file, edit }] of createDice('bugs', lab.id)
    .shuffled(mutations)
    .entries()) {
    const style = styles[index % styles.length] ?? '';
    const edited = await restyle(
      { ...files, [file]: applyEdits(files[file] ?? '', [edit]) },
      style,
    );
    const subject = { ...correct, files: edited, scenario: '' };
    const scenario = await findFailingScenario(subject, scenarios);
    if (scenario) yield { ...subject, scenario, name: `${id} (${style})` };
  }
}

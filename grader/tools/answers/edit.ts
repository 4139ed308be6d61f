/**
 * `npx tsx grader/tools/answers/edit.ts lab3`.
 * See "Edit a worked answer" in grader/labs/README.md.
 */
import { displayPath } from '../../course/paths.ts';
import { LABS } from '../../labs/index.ts';
import { editFolder, syncAnswers } from './sync-answers.ts';

const lab = LABS.find(({ id }) => id === process.argv.slice(2).join(' '));
if (!lab) {
  console.error('Name one lab: npx tsx grader/tools/answers/edit.ts lab3');
  process.exit(2);
}
try {
  const changed = await syncAnswers(lab);
  for (const page of changed) console.log(`Updated ${page}`);
  console.log(`The pages match the programs in ${displayPath(editFolder(lab))}/.`);
  console.log('To change an answer, edit its program and run this command again.');
} catch (error) {
  console.error(`No page was changed: ${(error as Error).message}.\nThen run this command again.`);
  process.exitCode = 1;
}

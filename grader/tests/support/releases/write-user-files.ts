/** Writes typical student and instructor files into a clone of a release. */
import fs from 'node:fs';
import path from 'node:path';
import { MY_RAFT } from '../my-raft.ts';
import { typeCommand } from './recording.ts';
import { editSource } from '../../../tools/edit-source.ts';

const read = (...at: string[]): string => fs.readFileSync(path.join(...at), 'utf8');
const list = (...at: string[]): string[] => fs.readdirSync(path.join(...at)).toSorted();

/** File contents by path within the clone. */
export type UserFiles = Map<string, string>;

/** Copies the solution into `labs/` as if a student had written it, adjusting its imports. */
function addProgram(files: UserFiles, root: string, lab: string): void {
  for (const name of list(root, 'solutions', lab).filter((one) => /^(?!index).*\.ts$/.test(one))) {
    const text = read(root, 'solutions', lab, name).replaceAll(`../../labs/${lab}/`, './');
    files.set(`labs/${lab}/${name}`, text);
  }
}

/** Adds copies of the open tests. Also adds the plays, as if the student had edited them. */
function addTestsAndPlays(files: UserFiles, root: string, lab: string): void {
  for (const name of list(root, 'labs', lab).filter((one) => one.endsWith('.test.ts'))) {
    const text = read(root, 'labs', lab, name);
    files.set(`labs/${lab}/${text.includes("from './") ? '' : 'mine/'}released-${name}`, text);
  }
  const plays = list(root, 'labs', lab, 'plays').filter((name) => name !== 'define.ts');
  for (const name of ['play.ts', ...plays.map((one) => `plays/${one}`)])
    files.set(`labs/${lab}/${name}`, read(root, 'labs', lab, name));
}

const SCENARIO_COUNT = 5;

/**
 * Copies a sample of the lab's story scenarios into a custom suite, so that they can run without
 * being listed in the lab's manifest.
 */
function addScenarios(files: UserFiles, root: string, lab: string): void {
  const folders = [`grader/labs/${lab}/scenarios`, `grader/suites/${lab}`];
  const folder = folders.find((one) => fs.existsSync(path.join(root, one))) ?? '';
  const stories = list(root, folder)
    .filter((name) => /shape: 'story'|defineWorld\(/.test(read(root, folder, name)))
    // A suite's own scenarios need whole points.
    .filter((name) => !/points: \d+\./.test(read(root, folder, name)));
  const suite = `released/scenarios-${lab.slice(0, 4)}`;
  const parts: Record<string, string[]> = {};
  for (let i = 0; i < SCENARIO_COUNT; i++) {
    const name = stories[Math.floor(((i + 0.5) * stories.length) / SCENARIO_COUNT)] ?? '';
    files.set(`${suite}/scenarios/${name}`, read(root, folder, name));
    (parts[name.charAt(1).toUpperCase()] ??= []).push(path.basename(name, '.ts'));
  }
  const manifest = {
    lab: lab.slice(0, 4),
    parts,
    seeds: { story: 4, ...(lab.startsWith('lab7') && { swarm: 4 }) },
  };
  files.set(`${suite}/lab.ts`, `export default ${JSON.stringify(manifest)};\n`);
}

/** Adds a guide's example files. Each code block starts with its file name. */
function addExamples(files: UserFiles, guide: string, folder: string): void {
  for (const [, name, text = ''] of guide.matchAll(/^```[jt]s\n\/\/ (\S+)\n([^]*?)^```$/gm))
    files.set(`${folder}/${name}`, text);
}

const TERM_DECISIONS = `submission,students,note,lab,due,points,handed in
,ada,by mail,,,,2026-03-06 09:30
,bob,by mail,,,,2026-03-04 12:00
,bob,our handout had a mistake,,,+1,
,cy,ill,,2026-03-07,,2026-03-08 10:00
`;

/** @returns the files written, except those that `suite new` puts in `released/` */
export async function writeUserFiles(root: string): Promise<string[]> {
  const files: UserFiles = new Map();
  for (const lab of list(root, 'solutions').filter((name) => name.startsWith('lab'))) {
    addProgram(files, root, lab);
    addTestsAndPlays(files, root, lab);
    addScenarios(files, root, lab);
    const id = lab.slice(0, 4);
    await typeCommand(root, `suite new ${id} released/suite-${id}`);
  }
  await typeCommand(root, 'suite new lab7 released/my-suite');
  addExamples(files, read(root, 'docs/instructors/suites.md'), 'released/suite-lab3');
  addExamples(files, read(root, 'docs/own-protocol.md'), 'released');
  const wrong = editSource(MY_RAFT, 'append(message.rest)', 'append(message.rest.reverse())');
  for (const [name, text] of Object.entries({ library: MY_RAFT, 'wrong-library': wrong })) {
    addExamples(files, read(root, 'docs/bring-your-own.md'), `released/${name}`);
    files.set(`released/${name}/node_modules/my-raft/index.js`, text);
    files.set(`released/${name}/node_modules/my-raft/package.json`, '{}');
  }
  for (const name of ['client.ts', 'server.ts']) {
    const file = `labs/lab1-rpc/${name}`;
    files.set(`released/submissions/ada/${file}`, files.get(file) ?? '');
    files.set(`released/submissions/bob/${file}`, read(root, file));
    files.set(`released/late/cy/${file}`, files.get(file) ?? '');
  }
  for (const name of list(root, 'solutions/lab4-kv').filter((one) => /^(?!index).*\.ts$/.test(one)))
    files.set(`released/stores/ada/labs/lab4-kv/${name}`, files.get(`labs/lab4-kv/${name}`) ?? '');
  files.set('released/roster.csv', 'Name,Login\nAda Lovelace,ada\nCy Young,cy\nDee Day,dee\n');
  files.set(
    'released/teams.decisions.csv',
    'submission,students,note\nada,ada + cy,a team\nbob,-,not in this class\n',
  );
  files.set('released/term-roster.csv', 'Name,Login\nAda Lovelace,ada\nBob Day,bob\nCy Young,cy\n');
  files.set('released/gradebook.csv', 'Name,Login,Points\nAda Lovelace,ada,\nBob Day,bob,\n');
  files.set('released/term.decisions.csv', TERM_DECISIONS);
  for (const [name, text] of files) {
    fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    fs.writeFileSync(path.join(root, name), text);
  }
  return [...files.keys()];
}

/** `npm test windows`: runs a student's workflow and the quick tests on Node for Windows. */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../course/paths.ts';
import { Wine, type CommandResult } from './wine.ts';

const HOME = 'Zoë Müller';
/** These targets must produce the same run digests as on Linux. */
const COMPARED = ['lab1a', 'lab3b2', 'lab6a1', 'lab7b1'];
const LAB = 'labs/lab1-rpc';
const ONE_SEED = ['--seeds', '1'];

/** Copies the working tree, including uncommitted files. */
function copyCourse(course: string): void {
  const listed = execFileSync('git', ['ls-files', '-z', '-co', '--exclude-standard'], {
    cwd: ROOT,
  });
  fs.mkdirSync(course, { recursive: true });
  for (const name of fs.readdirSync(course))
    if (name !== 'node_modules') fs.rmSync(path.join(course, name), { recursive: true });
  for (const file of `${listed}`.split('\0'))
    if (file && fs.existsSync(path.join(ROOT, file)))
      fs.cpSync(path.join(ROOT, file), path.join(course, file));
}

class WindowsTest {
  readonly #wine: Wine;
  readonly #course: string;
  failures = 0;

  constructor(wine: Wine, isFresh: boolean) {
    this.#wine = wine;
    this.#course = this.#inHome('course');
    if (isFresh) fs.rmSync(this.#inHome(), { recursive: true, force: true });
    copyCourse(this.#course);
  }

  #inHome(...names: readonly string[]): string {
    return path.join(this.#wine.drive, HOME, ...names);
  }

  /** Runs an npm script through cmd.exe, as a student would. */
  #type(cwd: string, ...words: readonly string[]): CommandResult {
    return this.#wine.run(cwd, 'cmd', '/c', 'npm.cmd', 'run', '--silent', ...words);
  }

  #expect(claim: string, { code, out }: CommandResult, wanted: number, text: RegExp): void {
    const shown = text.exec(out)?.[0];
    const isPassed = code === wanted && shown !== undefined;
    if (!isPassed) this.failures++;
    const proof = isPassed ? shown : `${out}\nIt ended with ${code}; wanted: ${wanted}, ${text}`;
    console.log(
      `${isPassed ? 'ok    ' : 'FAILED'} ${claim}\n${proof.replaceAll(/^/gm, '         ')}`,
    );
  }

  /** Grades the solution on Linux. @returns the path of the report */
  #gradeOnLinux(target: string): string {
    const grade = ['grader/start.mjs', 'grade', target, '--solution', ...ONE_SEED, '--json'];
    const report = this.#inHome(`${target}.json`);
    fs.writeFileSync(report, spawnSync(process.execPath, grade, { cwd: ROOT }).stdout);
    return report;
  }

  #expectDigests(cwd: string, target: string, report: string): void {
    const flags = ['--solution', '--verify', this.#wine.name(report)];
    const verified = this.#type(cwd, 'grade', target, '--', ...flags);
    this.#expect(`${target} has the digests of Linux`, verified, 0, /^Matches the report.*/m);
  }

  install(): void {
    const first = this.#type(this.#course, 'grade', 'lab1');
    this.#expect('the first command installs, and grades', first, 1, /^.*Next: step A1.*/m);
  }

  workInClone(): void {
    const course = this.#course;
    for (const target of COMPARED) this.#expectDigests(course, target, this.#gradeOnLinux(target));
    const replayed = this.#type(course, 'replay', '1a-first-call', '--', '--solution');
    this.#expect('a run is replayed', replayed, 0, /^.*1a-first-call.*/m);
    const start = this.#wine.name(path.join(course, 'grader/start.mjs')).replace('C:', 'c:');
    const open = ['open', 'lab1a', '--entry', 'solutions/lab1-rpc', '--trust'];
    const opened = this.#wine.run(course, 'node', start, ...open);
    this.#expect('open tests run with a small drive letter', opened, 0, /Tests +\d+ passed.*/);
  }

  workInWorkspace(): void {
    const [handout, own] = [this.#inHome('Woche 1'), this.#inHome('Meine Übungen')];
    const made = this.#type(this.#course, 'init', this.#wine.name(handout), '--', '--labs', 'lab1');
    this.#expect('init writes a handout', made, 0, /^.*Zoë Müller.* is a workspace.*/m);
    if (made.code !== 0) return;
    fs.cpSync(handout, own, { recursive: true });
    const filter = (file: string): boolean => !/(index\.ts|\.md)$/.test(file);
    fs.cpSync(path.join(ROOT, 'solutions/lab1-rpc'), path.join(own, LAB), {
      recursive: true,
      filter,
    });
    this.#expectDigests(own, 'lab1a', this.#inHome('lab1a.json'));
    const opened = this.#type(own, 'open', 'lab1a');
    this.#expect('open tests run in the workspace', opened, 0, /Tests +\d+ passed.*/);
    fs.appendFileSync(path.join(handout, LAB, 'README.md'), 'Deadline: 11 March.\n');
    fs.writeFileSync(path.join(handout, 'Übersicht.md'), 'Week 2\n');
    const updated = this.#type(own, 'update', this.#wine.name(handout));
    this.#expect('update takes a newer handout', updated, 0, /1 file replaced, 1 added.*/);
    const started = this.#type(own, 'start', 'lab1a1');
    this.#expect('npm start grades a step', started, 0, /^.*Step A1 passes.*/m);
    const graded = this.#type(own, 'grade', 'lab1a', '--', ...ONE_SEED);
    this.#expect('the work is still there, and passes', graded, 0, /^.*\b(\d+) ?(\/|of) ?\1\b.*/m);
  }

  runTests(words: readonly string[]): void {
    const tested = this.#type(this.#course, 'test', '--', ...words);
    const claim = `${words.join(' ') || 'the quick tests'} pass`;
    this.#expect(claim, tested, 0, /Test Files .*\s+Tests .*/);
  }
}

/**
 * @param words `student` runs only the student workflow. Other words filter the tests and skip the
 * workflow. With no words, both run.
 */
export function testOnWindows(words: readonly string[]): number {
  const wine = Wine.open();
  try {
    wine.fetchPackages();
    const isStudent = words.length === 0 || words[0] === 'student';
    const test = new WindowsTest(wine, isStudent);
    const node = wine.run(wine.drive, 'node', '-p', "process.version + ' on ' + process.platform");
    console.log(`Node ${node.out.trim()}, under Wine, in C:\\${HOME}`);
    if (isStudent) {
      test.install();
      if (test.failures > 0) return 1;
      test.workInClone();
      test.workInWorkspace();
    }
    if (words[0] !== 'student') test.runTests(words);
    console.log(test.failures === 0 ? 'All steps passed.' : `Failed steps: ${test.failures}.`);
    return test.failures === 0 ? 0 : 1;
  } finally {
    wine.close();
  }
}

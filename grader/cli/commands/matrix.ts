import path from 'node:path';
import { readTarget } from '../args/targets.ts';
import { openLabPool } from '../../engine/parent/grade.ts';
import { loadMutants, type Mutant } from '../../programs/implementations.ts';
import { displayPath, GRADES_FOLDER, ROOT } from '../../course/paths.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { isKill } from '../../tools/matrix/records.ts';
import { runMechanical } from '../../tools/matrix/run-mechanical.ts';
import {
  findRecordProblems,
  formatCounts,
  formatSummary,
  readAllMutants,
  SUMMARY_FILE,
} from '../../tools/matrix/summary.ts';
import {
  describeWait,
  listWaitingMutants,
  WaitingGrader,
} from '../../tools/matrix/waiting-mutants.ts';
import { UsageError } from '../../util/usage-error.ts';
import { formatProblem } from '../../tools/problem.ts';
import { LABS, scenarioIds, type Lab } from '../../labs/index.ts';
import { compareWithDeclaration, runMutant, type MutantResult } from '../../programs/run-mutant.ts';
import type { CommandLine, Flags } from '../declarations/index.ts';

/** Groups the mutants by the first scenario that kills them. */
export function firstKills(lab: Lab, all: readonly MutantResult[]): Map<string, string[]> {
  const dead = new Set<string>();
  const order = scenarioIds(lab);
  return new Map(
    order.map((id) => {
      const fresh = all.filter(
        ({ name, killers }) => !dead.has(name) && killers.some((one) => one.id === id),
      );
      for (const { name } of fresh) dead.add(name);
      return [id, fresh.map(({ name }) => name)];
    }),
  );
}

const listKillers = ({ killers }: MutantResult): string =>
  killers.map(({ id, rule }) => `${id} (${rule})`).join(', ');

/** Formats a Markdown page that shows which scenarios kill each declared mutant. */
export function formatMatrix(lab: Lab, all: readonly MutantResult[], salt: string): string {
  const survivors = all.filter(({ killers }) => killers.length === 0);
  const alive = survivors.map(({ name }) => name).join(', ');
  const named = all.filter((one) => compareWithDeclaration(one).matchesRule);
  const first = firstKills(lab, all);
  const kills = (id: string) =>
    all.filter(({ killers }) => killers.some((one) => one.id === id)).length;
  const nets = [...first].filter(([, fresh]) => fresh.length === 0).map(([id]) => id);
  return [
    `# Mutants and scenarios of ${lab.title}`,
    '',
    `Written by \`npm run matrix ${lab.id} -- --salt ${salt}\`: ` +
      'every mutant against every scenario, at the default grade’s number of seeds.',
    '',
    `- ${all.length} mutants, ${all.length - survivors.length} killed` +
      `${alive === '' ? '' : `; alive: ${alive}`}.`,
    `- ${named.length} of ${all.length} first killers named the declared rule.`,
    '- Backup scenarios (they kill only mutants that earlier scenarios also kill): ' +
      `${nets.join(', ') || 'none'}.`,
    '',
    '| scenario | kills | of these first |',
    '|---|---|---|',
    ...[...first].map(([id, fresh]) => `| ${id} | ${kills(id)} | ${fresh.join(', ') || '–'} |`),
    '',
    '| mutant | mistake | declared rule | killed by (rule) |',
    '|---|---|---|---|',
    ...all.map((one) => {
      const { bug, mistake, rule } = one.declaration;
      const said = bug ? `${bug}: ${mistake}` : mistake;
      return `| ${one.name} | ${said} | ${rule} | ${listKillers(one) || '**alive**'} |`;
    }),
    '',
  ].join('\n');
}

/** `npm run matrix lab1 -- --mechanical` runs the generated mutants. It resumes if interrupted. */
async function runMechanicalMatrix(lab: Lab, flags: Flags<'matrix'>): Promise<number> {
  // `--jobs` is ignored, because this mode runs in a single process.
  const { minutes } = flags;
  await runMechanical(lab, {
    salt: flags.salt,
    seeds: flags.seeds,
    until: minutes && Date.now() + minutes * 60_000,
    onResult({ id, line }, result) {
      if (isKill(result))
        console.log(`✓ ${id}\n    ${result.by}, seed ${result.seed}: ${result.rule}`);
      else if (result.seeds === 1)
        console.log(
          `✗ ${id}\n    line ${line} survives seed 1; runs that reach it: ${result.runs}`,
        );
    },
  });
  const all = await readAllMutants(LABS);
  writeFileAtomic(path.join(ROOT, SUMMARY_FILE), formatSummary(all));
  const own = all.filter((one) => one.lab.id === lab.id);
  const problems = own.flatMap(findRecordProblems);
  for (const problem of problems) console.log(formatProblem(problem));
  console.log(`${own.map(formatCounts).join()}; written to ${SUMMARY_FILE}`);
  return problems.length === 0 ? 0 : 1;
}

/** Loads the mutants that `--mutant` selects. @throws UsageError if there are none */
async function selectMutants(lab: Lab, word = ''): Promise<Mutant[]> {
  const mutants = (await loadMutants(lab)).filter(({ name }) => name.includes(word));
  if (mutants.length === 0)
    throw new UsageError(`No mutant of ${lab.id} has "${word}" in its name.`);
  return mutants;
}

/** `npm run matrix lab1 -- --waits` checks that mutants are still caught when delays are added. */
async function runWaitingMatrix(lab: Lab, flags: Flags<'matrix'>, salt: string): Promise<number> {
  const { minutes = Infinity } = flags;
  const all = listWaitingMutants(lab, await selectMutants(lab, flags.mutant), salt);
  const until = Date.now() + minutes * 60_000;
  const pool = await openLabPool(lab, flags.jobs);
  const grader = new WaitingGrader(pool, lab, salt);
  let [ran, killed, escaped] = [0, 0, 0];
  try {
    for (const one of all) {
      if (Date.now() > until) break;
      const { isKilled, escapes } = await grader.runKillers(one);
      ran++;
      if (isKilled) killed++;
      if (escapes.length === 0) continue;
      escaped++;
      console.log(`✗ ${one.mutant.name} with ${describeWait(one.wait)}: ${escapes.join(', ')}`);
      const [part, plain, waiting] = await grader.scorePart(one);
      console.log(`    Part ${part} has ${waiting} points with the wait, and ${plain} without it.`);
    }
  } finally {
    pool.workers.end();
  }
  console.log(
    `${ran} of ${all.length} waiting mutants ran with --salt ${salt}; ${escaped} escaped, ` +
      `${killed} killed, ${ran - killed - escaped} lost points without violating a rule`,
  );
  return escaped === 0 ? 0 : 1;
}

/** `npm run matrix lab1` runs every mutant against every scenario, by default on fresh seeds. */
export async function matrixCommand({ words, flags }: CommandLine<'matrix'>): Promise<number> {
  const { lab } = readTarget('matrix', words);
  if (flags.mechanical) return runMechanicalMatrix(lab, flags);
  const salt = flags.salt ?? String(Date.now());
  if (flags.waits) return runWaitingMatrix(lab, flags, salt);
  if (flags.minutes)
    throw new UsageError('npm run matrix takes --minutes only with --mechanical or --waits.');
  const mutants = await selectMutants(lab, flags.mutant);
  const pool = await openLabPool(lab, flags.jobs);
  const all: MutantResult[] = [];
  try {
    for (const mutant of mutants) {
      const killed = await runMutant(pool, lab, mutant, 'all', salt);
      all.push(killed);
      const { killed: dead, matchesRule: named } = compareWithDeclaration(killed);
      const marks = `${dead ? '✓' : '✗'} ${named ? '✓' : '✗'}`;
      console.log(`${marks} ${mutant.name.padEnd(34)} ${listKillers(killed)}`);
    }
  } finally {
    pool.workers.end();
  }
  const file = path.join(GRADES_FOLDER, 'matrix', `${lab.id}.md`);
  // A whole table can take over an hour, so don't replace it with one for a few mutants.
  const isWhole = flags.mutant === undefined;
  if (isWhole) writeFileAtomic(file, formatMatrix(lab, all, salt));
  const alive = all.filter((one) => !compareWithDeclaration(one).killed);
  const named = all.filter((one) => compareWithDeclaration(one).matchesRule).length;
  console.log(
    `${all.length - alive.length} of ${all.length} killed as declared, ` +
      `${named} named the declared rule; ` +
      (isWhole ? `written to ${displayPath(file)}` : `to repeat this run, add --salt ${salt}`),
  );
  return alive.length === 0 ? 0 : 1;
}

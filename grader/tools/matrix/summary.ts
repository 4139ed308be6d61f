/** Generates MUTANTS.md, and checks the mutant records that it's based on. */
import fs from 'node:fs';
import type { Problem } from '../problem.ts';
import { displayPath, mutantFolder } from '../../course/paths.ts';
import type { Lab } from '../../labs/index.ts';
import type { Mutation } from './find-mutations.ts';
import { chooseMutations, readSolution, SAMPLE_SIZE } from './mechanical-mutants.ts';
import {
  explanationsFile,
  isHarmless,
  isKill,
  readExplanations,
  readResults,
  resultsFile,
  type Explanations,
  type Results,
} from './records.ts';

export const SUMMARY_FILE = 'grader/labs/MUTANTS.md';

export type LabMutants = {
  readonly lab: Lab;
  readonly mutations: readonly Pick<Mutation, 'id' | 'kind'>[];
  readonly results: Results;
  readonly explanations: Explanations;
};

export const readLabMutants = async (lab: Lab): Promise<LabMutants> => ({
  lab,
  mutations: chooseMutations(readSolution(lab)),
  results: await readResults(lab),
  explanations: readExplanations(lab),
});

/** Skips a lab without a `mutants/` folder, such as a minimal lab that an instructor has added. */
export const readAllMutants = (labs: readonly Lab[]): Promise<LabMutants[]> =>
  Promise.all(labs.filter((lab) => fs.existsSync(mutantFolder(lab))).map(readLabMutants));

const STATES = ['killed', 'harmless', 'harmful', 'unexplained', 'not run'] as const;
type State = (typeof STATES)[number];

/** Lists the IDs of the mechanical mutants in the given state. */
export function listIds({ mutations, results, explanations }: LabMutants, state: State): string[] {
  const stateOf = (id: string): State => {
    if (!results[id]) return 'not run';
    if (isKill(results[id])) return 'killed';
    if (!explanations[id]) return 'unexplained';
    return isHarmless(explanations[id]) ? 'harmless' : 'harmful';
  };
  return mutations.map(({ id }) => id).filter((id) => stateOf(id) === state);
}

export const formatCounts = (one: LabMutants): string =>
  STATES.map((state) => `${listIds(one, state).length} ${state}`).join(', ');

/**
 * Lists the survivors that are marked harmless but have an inconclusive failure. A harmless mutant
 * is a correct program, so it must not lose points.
 */
const listFalseAlarms = (mutants: LabMutants): string[] =>
  listIds(mutants, 'harmless').flatMap((id) => {
    const result = mutants.results[id];
    if (isKill(result) || !result?.inconclusive) return [];
    const { id: scenario, verdict } = result.inconclusive;
    return `calls "${id}" harmless, but it fails ${scenario} (${verdict}). Fix the scenario.`;
  });

/** Finds missing results, missing or obsolete explanations, and false alarms. */
export function findRecordProblems(one: LabMutants): Problem[] {
  const file = displayPath(explanationsFile(one.lab));
  const [ids, killed] = [one.mutations.map(({ id }) => id), listIds(one, 'killed')];
  const describeEnd = (id: string): string =>
    ids.includes(id)
      ? 'is killed. Delete the line.'
      : "no longer exists. Give the line the mutant's new ID, or delete it.";
  const command = `npm run matrix ${one.lab.id} -- --mechanical`;
  return [
    ...listIds(one, 'not run').map((id) => ({
      file: displayPath(resultsFile(one.lab)),
      text: `has no valid result for "${id}". Type: ${command}`,
    })),
    ...listIds(one, 'unexplained').map((id) => ({
      file,
      text: `has no line for the survivor "${id}". Kill it, or say why it is harmless.`,
    })),
    ...listFalseAlarms(one).map((text) => ({ file, text })),
    ...Object.keys(one.explanations)
      .filter((id) => !ids.includes(id) || killed.includes(id))
      .map((id) => ({
        file,
        text: `explains "${id}", which ${describeEnd(id)}`,
      })),
  ];
}

const formatRow = (cells: readonly (string | number)[]): string =>
  `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`;

const formatTable = (head: readonly string[], rows: readonly (string | number)[][]): string[] => [
  formatRow(head),
  `|${'---|'.repeat(head.length)}`,
  ...rows.map(formatRow),
  '',
];

function formatHarmful(all: readonly LabMutants[]): string[] {
  const rows = all.flatMap((one) =>
    listIds(one, 'harmful').map((id) => {
      const result = one.results[id];
      const { seeds = 0, runs = 0, inconclusive } = result && !isKill(result) ? result : {};
      const why = one.explanations[id]?.replace(/^\w+: /, '') ?? '';
      const loss = inconclusive ? ` It does fail ${inconclusive.id}, but violates no rule.` : '';
      return [one.lab.id, `\`\` ${id} \`\``, seeds, runs, why + loss];
    }),
  );
  const head = ['lab', 'mutant', 'seeds', 'runs', 'why'];
  return rows.length > 0 ? formatTable(head, rows) : ['None.', ''];
}

const INTRODUCTION = `# Mutants

\`npm run matrix\` and \`npm test -- --update\` write this page.
[Authoring](../../docs/authoring.md#run-the-mechanical-mutants) says how to update it.

This page counts the *mechanical* mutants. Each is the solution with one statement deleted, or one
of ${SAMPLE_SIZE} with a negated condition, a moved boundary, a dropped field or a dropped
\`await\`. The scenarios of challenges count as killers. The declared mutants are the files in
each lab's \`mutants/\`, and \`npm test mutants\` checks that they are all killed.

A mutant is *killed* if it violates a rule or exceeds a time or memory limit. Losing points for a
missed witness (coverage condition) isn't a kill.

When a survivor was last run, it violated no rule on seeds 1 to *seeds* of any scenario, and *runs*
of these runs reached the change. The reasons are model-labelled: they come from reading the code,
and are not proofs.
`;

export function formatSummary(all: readonly LabMutants[]): string {
  const rows = all.map((one) => [
    one.lab.id,
    one.mutations.length,
    ...STATES.map((state) => listIds(one, state).length),
  ]);
  return [
    INTRODUCTION,
    ...formatTable(['lab', 'mutants', ...STATES], rows),
    '## Harmful survivors: bugs that keep their points\n',
    ...formatHarmful(all),
    '## Harmless survivors\n',
    "A lab's `mutants/mechanical/survivors.json` says why each of them is harmless, and",
    '`results.json` beside it has their seeds and runs.\n',
  ].join('\n');
}

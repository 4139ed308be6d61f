/** Lists the files that give something away. Handouts and sites both use this list. */
import { EXAM_ANSWERS } from '../course/install/handout.ts';
import { hasSecretSolution } from '../labs/added-labs.ts';
import { LABS, type Lab } from '../labs/index.ts';

/** A `solution` is any of a lab's answers, correct or not. A `test` is a hidden scenario. */
export type SpoilerKind = 'solution' | 'test' | 'exam';

type Spoiler = {
  readonly pattern: RegExp;
  readonly kind: SpoilerKind;
  /** What a handout's packed course has: only the minified code, only a notice, or nothing. */
  readonly packed: 'minified' | 'notice' | 'omitted';
};

const matchInLab = (folders: string): RegExp => new RegExp(`^grader/labs/[^/]+/(${folders})/`);

const SPOILERS: readonly Spoiler[] = [
  { pattern: /^solutions(\/|$)/, kind: 'solution', packed: 'minified' },
  { pattern: matchInLab('mutants|starting-points'), kind: 'solution', packed: 'minified' },
  { pattern: matchInLab('alternates|variants'), kind: 'solution', packed: 'omitted' },
  { pattern: /^grader\/labs\/small-lab\.patch$/, kind: 'solution', packed: 'omitted' },
  { pattern: /^grader\/labs\/MUTANTS\.md$/, kind: 'solution', packed: 'notice' },
  {
    pattern: /^grader\/tests\/(.*(-programs\/|\.zip$)|programs\/labs\/answers\/)/,
    kind: 'solution',
    packed: 'omitted',
  },
  { pattern: matchInLab('scenarios'), kind: 'test', packed: 'minified' },
  { pattern: new RegExp(`^${EXAM_ANSWERS}$`), kind: 'exam', packed: 'omitted' },
];

export const findSpoiler = (file: string): Spoiler | undefined =>
  SPOILERS.find(({ pattern }) => pattern.test(file));

/** Whether a file contains a lab's answer. */
export const isSpoiler = (file: string): boolean => findSpoiler(file)?.kind === 'solution';

/** Whether a file contains the answer of one of these labs. */
export const isSpoilerOf = (labs: readonly Lab[], file: string): boolean =>
  isSpoiler(file) && labs.some(({ folder }) => `${file}/`.includes(`/${folder}/`));

/** The labs whose solutions stay private, even where the other solutions are published. */
export const SECRET_LABS: readonly Lab[] = LABS.filter(hasSecretSolution);

export const isSecret = (file: string): boolean => isSpoilerOf(SECRET_LABS, file);

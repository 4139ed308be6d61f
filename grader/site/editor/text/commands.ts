/** Translates the terminal commands in reports and assignments into editor actions. */
import { findPartOfScenario } from '../../../kit/find-part-of-scenario.ts';
import type { EditorData, EditorLab } from '../editor-data.ts';

/** What to grade. Defaults to the whole lab if no part, step or scenario is set. */
export type GradeSelection = {
  readonly part?: string;
  readonly step?: string;
  /** Several steps, in order, in place of `part` and `step`. */
  readonly steps?: readonly string[];
  readonly scenario?: string;
  readonly seeds?: number;
  readonly isOnReference?: boolean;
};

export type Action =
  | { readonly kind: 'grade'; readonly selection: GradeSelection }
  | { readonly kind: 'run'; readonly scenario: string }
  | { readonly kind: 'rule'; readonly rule: string }
  | { readonly kind: 'code'; readonly path: string; readonly line?: number }
  | { readonly kind: 'link'; readonly href: string }
  /** The command needs a terminal and a local clone. */
  | { readonly kind: 'clone' };

/** A piece of text with an optional click action. */
export type Piece = { readonly text: string; readonly action?: Action };

export type EditorContext = Pick<EditorData, 'labs' | 'pages' | 'plays'> & {
  readonly lab: EditorLab;
};

export const nameLab = (id: string): string => `Lab ${id.slice(3)}`;

export const hasScenario = (lab: EditorLab, id: string): boolean =>
  findPartOfScenario(lab, id) !== undefined;

export function describeSelection(
  { part, steps = [], step = steps[0], scenario, seeds }: GradeSelection,
  lab: string,
): string {
  if (steps.length > 1) return `steps up to ${steps.at(-1)}`;
  const what = scenario ?? (step ? `step ${step}` : part ? `part ${part}` : nameLab(lab));
  return seeds === undefined ? what : `${what} with ${seeds} seeds`;
}

const findFlag = (words: readonly string[], flag: string): string | undefined =>
  words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined;

/** Parses a grading target such as `lab3a1`, or a scenario ID. */
function parseTarget(
  word: string,
  { lab }: EditorContext,
): { id: string; selection: GradeSelection } | undefined {
  // The page lists only its own lab's scenarios, but every ID starts with its lab's number.
  const owner = `lab${word.charAt(0)}`;
  if (owner === lab.id ? hasScenario(lab, word) : /^\d[a-z]-/.test(word))
    return { id: owner, selection: { scenario: word } };
  const [, id, letter, number] = /^(lab\d)(?:([a-z])(\d)?)?$/.exec(word) ?? [];
  if (id === undefined) return undefined;
  const part = letter?.toUpperCase();
  return { id, selection: { ...(part && { part }), ...(number && { step: `${part}${number}` }) } };
}

function parseGrade(words: readonly string[], place: EditorContext): Piece | undefined {
  // The editor doesn't support these flags, and ignoring them would grade something different.
  if (words.includes('--suites') || words.includes('--entry')) return undefined;
  const target = parseTarget(words[0] ?? '', place);
  if (!target || !place.labs.some(({ id }) => id === target.id)) return undefined;
  if (target.id !== place.lab.id) {
    const href = `${target.id}-editor.html`;
    return { text: `the ${nameLab(target.id)} editor`, action: { kind: 'link', href } };
  }
  const seeds = Number(findFlag(words, '--seeds'));
  const isOnReference = findFlag(words, '--base') === 'solution';
  const selection = {
    ...target.selection,
    ...(seeds > 0 && { seeds }),
    ...(isOnReference && { isOnReference }),
  };
  const text = `the grading run for ${describeSelection(selection, target.id)}`;
  return {
    text: isOnReference ? `${text}, using the reference for earlier labs` : text,
    action: { kind: 'grade', selection },
  };
}

function parsePlay(words: readonly string[], { plays }: EditorContext): Piece | undefined {
  const story = findFlag(words, '--story');
  const href = plays[`${words[0]} ${story ?? ''}`.trim()];
  if (href === undefined) return undefined;
  return {
    text: story ? `the example ${story}` : 'the first example',
    action: { kind: 'link', href },
  };
}

function parseWords(
  name: string,
  words: readonly string[],
  place: EditorContext,
): Piece | undefined {
  const [first = ''] = words;
  if (name === 'grade') return parseGrade(words, place);
  if (name === 'play') return parsePlay(words, place);
  if (name === 'explain') {
    const isNamed = /^[a-z]/.test(first);
    const action = { kind: 'rule', rule: isNamed ? first : '' } as const;
    return { text: isNamed ? `the rule ${first}` : 'the list of rules', action };
  }
  const scenario = first.replace(/^.*\/|\.json$/g, '');
  if (name !== 'replay' || !hasScenario(place.lab, scenario)) return undefined;
  return { text: `the replay of ${scenario}`, action: { kind: 'run', scenario } };
}

/** Converts a command such as `npm run grade lab1a` to a description and an editor action. */
export function parseCommand(command: string, place: EditorContext): Piece {
  const [name = '', ...words] = command.trim().split(/\s+/).slice(2);
  const piece = parseWords(name, words, place);
  if (piece) return piece;
  const target = name === 'open' ? parseTarget(words[0] ?? '', place) : undefined;
  const what = target
    ? `the open tests for ${describeSelection(target.selection, target.id)}`
    : `the command ${[name, ...words].filter((word) => word !== '--').join(' ')}`;
  return { text: `${what} (needs a terminal)`, action: { kind: 'clone' } };
}

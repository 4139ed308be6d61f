/** Finds the steps that make a note after `«` true, such as `term = 3` or `waits here`. */
import type { Frame, Step } from '../log/frame.ts';
import { findChild, findUser, unwrap, type Part } from '../log/parts.ts';
import { skipPreview, skipText } from './skip-preview.ts';

/** What one line did in one event. */
export type LineLog = {
  readonly line: number;
  /** The steps of the parts that begin on the line: in the call that is shown, and in any call. */
  readonly own: readonly Step[];
  readonly all: readonly Step[];
  /** Like `own`, but in all of the call's iterations. A count is about those. */
  readonly counted: readonly Step[];
  /** All of the call's steps, without those of its callbacks. */
  readonly call: readonly Step[];
};

/** A report may quote a name without its type assertions. */
const toBareName = (text: string): string => text.replaceAll(/!(?![=\w(])|\s/g, '');

/** Splits a line's notes at the semicolons outside of strings. */
export const splitNotes = (values: string): string[] =>
  values
    .replace(/ \((one of \d+ tests)\)$/, '; $1')
    .match(/(?:"(?:\\.|[^"\\])*"|(?!; ).)+(?:; |$)/g)
    ?.map((note) => note.replace(/; $/, '')) ?? [];

function isTest(part: Part): boolean {
  const user = findUser(part);
  return (
    user?.node.type === 'LogicalExpression' || unwrap(findChild(user, 'test')) === unwrap(part)
  );
}

/** Lists what may be printed before a part's value, such as `term = `. */
function listLabels(part: Part): string[] {
  const user = findUser(part);
  const labels = [`${part.text}: `, `${part.text} = `];
  if (part.node.type === 'AssignmentExpression')
    labels.push(`${part.children[0]?.text} = `, 'value = ');
  if (isTest(part)) labels.push('the test: ');
  if (/^(Return|Arrow)/.test(user?.node.type ?? '')) labels.push('returns ');
  if (user?.node.type === 'SwitchStatement') labels.push('value = ');
  if (user?.node.type === 'VariableDeclarator') {
    const { id, start } = user.node;
    const end = id.typeAnnotation?.start ?? id.end;
    labels.push(`${user.text.slice(0, end - start)} = `, 'value = ');
  }
  return labels;
}

function skipLabel(note: string, label: string): string | undefined {
  const wanted = toBareName(label);
  const end = [...note.matchAll(/(?<=:| =|^returns) /g)].find(
    ({ index }) => toBareName(note.slice(0, index)) === wanted,
  );
  return end && note.slice(end.index + 1);
}

function skipComparison(text: string, { part: { node }, operands, value }: Step) {
  if (node.type !== 'BinaryExpression' || !operands) return undefined;
  const { sides, areSame } = operands;
  const afterLeft = skipPreview(text, sides[0]);
  const right = skipText(afterLeft, ` ${node.operator} `);
  const afterRight = skipPreview(right, sides[1]);

  if (sides.every(({ kind }) => kind !== 'primitive' && kind !== 'function')) {
    const rest = skipText(skipText(afterRight ?? skipText(text, 'the test'), ': '), `${value} (`);
    const identity = areSame ? 'the same object' : 'two different objects';
    const isOrder = /[<>]/.test(node.operator);
    return rest?.startsWith(isOrder ? '' : identity) ? rest.replace(/.*?\)/, '') : undefined;
  }
  if (afterLeft === undefined || right === undefined || afterRight === undefined) return undefined;
  // Two different numbers or strings that look alike would contradict the result.
  const looksSame = text.slice(0, -afterLeft.length) === right.slice(0, -afterRight.length);
  const isAbsurd = looksSame && !areSame && sides[0]?.kind === 'primitive';
  return isAbsurd && !text.startsWith('NaN') ? undefined : skipText(afterRight, `: ${value}`);
}

/** Whether the rest of a note lists values that the same part had later, as in ", then 4". */
function isFollowedTruly(rest: string | undefined, step: Step, steps: readonly Step[]): boolean {
  const next = skipText(rest, ', then ');
  if (next === undefined) return rest === '';
  const later = steps.slice(steps.indexOf(step) + 1).filter(({ part }) => part === step.part);
  return later.some((other) =>
    isFollowedTruly(skipComparison(next, other) ?? skipPreview(next, other.snapshot), other, later),
  );
}

function proveValue(note: string, { own }: LineLog): Step[] {
  const ends = own.filter(({ phase }) => phase === 'end');
  return ends.filter((step) => {
    const labeled = listLabels(step.part).map((label) => skipLabel(note, label));
    const rests = labeled.map((text) => skipPreview(text, step.snapshot));
    return [skipComparison(note, step), ...rests].some((rest) => isFollowedTruly(rest, step, ends));
  });
}

const isAwait = ({ node }: Part): boolean => node.type === 'AwaitExpression';

function proveCount(count: number, steps: readonly Step[]): Step[] {
  return [...Map.groupBy(steps, ({ part }) => part).values()]
    .flatMap((ofPart) => [...Map.groupBy(ofPart, ({ phase }) => phase).values()])
    .filter(({ length }) => length === count)
    .flat();
}

/** Whether a note, such as `term = 3`, gives one of a call's arguments. */
export const isArgument = (note: string, { args }: Frame): boolean =>
  [...args].some(([name, value]) => skipPreview(skipText(note, `${name} = `), value) === '');

/** Whether a note says how a line ran, rather than what its values were. */
export const isAboutControl = (note: string): boolean =>
  /^((waits|resumes) here|\d+ times|one of \d+ tests)$/.test(note);

export function proveNote(note: string, log: LineLog): Step[] {
  const { line, own, all, counted, call } = log;
  if (!isAboutControl(note)) return proveValue(note, log);
  if (note === 'waits here')
    return call
      .slice(-1)
      .filter(({ open }) => open.some((part) => isAwait(part) && part.line === line));
  if (note === 'resumes here')
    return call.slice(0, 1).filter((step) => own.includes(step) && isAwait(step.part));
  const count = Number(/\d+/.exec(note)?.[0]);
  return [...proveCount(count, counted), ...(note.endsWith('tests') ? proveCount(count, all) : [])];
}

/** Checks the values beside a call's lines, and that they belong together. */
import { listOwners, type Step } from '../log/frame.ts';
import { findMethodName, findUser, listAncestors, type Part } from '../log/parts.ts';
import type { LoggedCall } from './check-lines.ts';
import type { Claim } from './claim.ts';
import { isAboutControl, isArgument, proveNote } from './prove-note.ts';
import type { ShownCall, ShownLine } from './shown-call.ts';

/** A note, and each step that would make it true. */
type Proven = { readonly shown: ShownLine; readonly note: string; readonly proof: Step[] };

/** These methods stop at the call of their callback that decides the result. */
const SEARCH = /^(every|some|find(Last)?(Index)?)$/;

/** A loop's values must all be from one iteration, and a callback's from one call. */
function checkIterations({ view, file }: ShownCall, notes: readonly Proven[]): Claim[] {
  const loops = new Set(notes.flatMap(({ proof }) => [...(proof[0]?.iterations.keys() ?? [])]));
  return [...loops].flatMap((loop) => {
    const isInside = ({ part }: Step): boolean =>
      listAncestors(part).includes(loop.children.at(-1) as Part) || part === loop.children.at(-1);
    const inLoop = notes.filter(({ proof }) => proof.length > 0 && proof.every(isInside));
    const passes = Map.groupBy(inLoop, ({ shown }) => shown.isNextIteration === true);
    return [...passes.values()].map((pass): Claim => {
      const common = pass
        .map(({ proof }) => new Set(proof.map(({ iterations }) => iterations.get(loop))))
        .reduce((a, b) => a.intersection(b));
      const text = pass.map(({ shown, note }) => `${file}:${shown.line} ${note}`).join('; ');
      return { kind: `${view}: one iteration`, text, fault: common.size === 0 && 'they are mixed' };
    });
  });
}

/** A value in the callback of `every`, `find` and the like must be from its deciding call. */
function isFromEarlierCall({ frame }: Step, { steps }: LoggedCall): boolean {
  const { func, outerOpen } = frame;
  if (!func || !SEARCH.test(findMethodName(findUser(func)) ?? '')) return false;
  const isSibling = (step: Step): boolean =>
    step.frame.func === func && step.frame.outerOpen === outerOpen;
  return steps.findLast(isSibling)?.frame !== frame;
}

/** @param turn all of the event's steps, including those of other calls */
export function checkValues(shown: ShownCall, call: LoggedCall, turn: readonly Step[]): Claim[] {
  const { view, file, parameters, lines } = shown;
  const { frame, func, steps } = call;
  const notes = lines.flatMap((shownLine) => {
    const { line } = shownLine;
    const isOnLine = ({ part }: Step): boolean => part.line === line && part.file === file;
    const own = steps.filter(isOnLine);
    const log = {
      line,
      own,
      all: turn.filter(isOnLine),
      counted: turn.filter((step) => isOnLine(step) && listOwners(step.frame).includes(frame)),
      call: steps.filter((step) => step.frame === frame),
    };
    return shownLine.notes
      .filter((note) => note !== 'in another iteration')
      .filter((note) => line > (func.children.at(-1)?.line ?? 0) || !isArgument(note, frame))
      .map((note): Proven => ({ shown: shownLine, note, proof: proveNote(note, log) }));
  });
  const values = view === 'listing' ? [] : notes.filter(({ note }) => !isAboutControl(note));

  const checkNote = (proven: Proven): Claim => {
    const {
      shown: { line, text },
      note,
      proof,
    } = proven;
    const isStale = values.includes(proven) && proof.every((step) => isFromEarlierCall(step, call));
    const fault = proof.length === 0 ? "it didn't happen" : isStale && "its call didn't decide";
    return { kind: `${view}: value`, text: `${file}:${line} ${text.trim()} « ${note}`, fault };
  };
  const checkParameter = (note: string): Claim => ({
    kind: `${view}: argument`,
    text: `${file}:${shown.line} « ${note}`,
    fault: !isArgument(note, frame) && 'the call had another argument',
  });
  return [
    ...parameters.map(checkParameter),
    ...notes.map(checkNote),
    ...checkIterations(shown, values),
  ];
}

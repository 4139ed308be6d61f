/**
 * Chooses the few lines, of all that ran, to read first about a violation: those that are near it,
 * and took a way that they seldom take. Nothing here knows which line is wrong.
 */
import type { Millis, NodeId } from '#harness';
import { PROMISE } from './preview-value.ts';
import type { ProvenMoment } from './proof-code.ts';
import {
  nameWay,
  type CodeFunction,
  type ProbeSite,
  type RunCode,
  type SiteVisit,
  type Turn,
} from './run-code.ts';
import { measureDistances } from './turn-distances.ts';
import { formatValues } from './turn-listing.ts';

/** A line that ran, with what its conditions and assignments were. */
export type DecidingLine = {
  readonly line: number;
  readonly text: string;
  readonly values: string;
};

/** What one function did in one turn. */
export type Decision = Pick<CodeFunction, 'name' | 'file' | 'isBelow'> & {
  /** The function has a more telling one, or this only shows where a field was set. */
  readonly isRepeat: boolean;
  /** The index of its turn, and what that turn handled. */
  readonly turn: number;
  readonly cause: string | undefined;
  readonly node: NodeId;
  readonly at: Millis;
  /** The most telling first. */
  readonly lines: readonly DecidingLine[];
};

const MAX_DECISIONS = 20;
const MAX_FIRST_DECISIONS = 4;
const MAX_LINES = 3;
const MAX_SETTERS = 4;

/** What makes a line worth reading, in the unit of `measureDistances`. Fitted to 16 known bugs. */
const WORTH = {
  condition: 1,
  /** It compares sizes, or picks among values. */
  choice: 0.4,
  /** It asks whether something is there, and always gets the same answer. */
  guard: -0.75,
  change: 0.75,
  parameter: -0.5,
  /** A node that has restarted uses its disk. */
  restart: 2.25,
  /** For each factor of e in the odds against its outcome, and in the turns with that outcome. */
  surprise: 0.5,
  habit: -0.5,
  /** The same for the turns in which it ran at all. */
  traffic: -0.2,
  /** For a function: each factor of e in its deciding lines, each better way of it, and its lab. */
  size: 0.3,
  repeat: -1.25,
  below: -2,
  /** It computes or orders hashes, whose values tell a reader nothing. */
  hash: -3,
} as const;

/** Beyond 20 to 1, a way is not more surprising, nor more of a habit. */
const weighCount = (count: number): number => Math.log(Math.min(20, Math.max(1, count)));

type Visited = readonly [ProbeSite, SiteVisit];

/** A line can decide without a condition; and one that sorts messages by kind decides little. */
const CHOOSES = /\b(max|min|sort|toSorted|reduce|find\w*|filter|slice)\(| [<>]=? /;
const USES_DISK = /disk|load|save|restore|snapshot/i;
const GUARDS = /\(!\w+\)|[!=]== (undefined|null)\)/;
const COPIES_ARGUMENT = /^this\.#?(\w+) = \1;$/;
/** Not a method, and not an object that is only the way to another field. */
const FIELDS = /\.#?\w+\b(?!\(|\??\.(?!length))/g;
const HASH = /^-?\d{8,}($| [<>])/;
const DISPATCHES = /\btypeof |\b(kind|type|op) [!=]==/;

function rateVisit(
  { tally = {} }: RunCode,
  { cause }: Turn,
  [site, visit]: Visited,
  text: string,
): number {
  const count = (outcomes: number): number => tally[nameWay({ site: visit.site, outcomes })] ?? 0;
  const [alike, all] = [count(visit.outcomes), count(0) + count(1) + count(2) + count(3)];
  const habit = WORTH.habit * weighCount(alike) + WORTH.traffic * Math.log(Math.max(1, all));
  if (site.kind === 'parameter') return habit + WORTH.parameter;
  if (cause?.isRestart && USES_DISK.test(text)) return habit + WORTH.restart;
  const choice = CHOOSES.test(text) ? WORTH.choice : 0;
  if (site.isChange) return habit + choice + WORTH.change;
  if (site.kind !== 'condition') return habit + (choice > 0 ? WORTH.condition + choice : 0);
  if (DISPATCHES.test(text)) return habit;
  const guard = GUARDS.test(text) && alike === all ? WORTH.guard : 0;
  return (
    habit + choice + guard + WORTH.condition + WORTH.surprise * weighCount(all / Math.max(1, alike))
  );
}

const isDeciding = ([{ kind, isChange }]: Visited): boolean => isChange ?? kind === 'condition';

/** A function that only hands its arguments to an async one decides nothing. */
const isMoreThanCall = ([{ kind, isChange }, { values }]: Visited): boolean =>
  isChange ??
  (kind === 'return'
    ? values.some((value) => ![PROMISE, 'undefined', '{…}'].includes(value))
    : kind !== 'parameter' && values.length > 0);

function groupBy<T>(items: readonly T[], findKey: (item: T) => number): Map<number, T[]> {
  const groups = new Map<number, T[]>();
  for (const item of items) {
    const key = findKey(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

export const compareLabs = (a: Decision, b: Decision): number =>
  Number(a.isBelow ?? false) - Number(b.isBelow ?? false);

const byWorth = (a: { worth: number }, b: { worth: number }): number => b.worth - a.worth;

/** The functions that ran in a turn, each with its lines, the most telling first. */
function rateCalls(code: RunCode, turn: Turn) {
  const all = turn.visits.flatMap((visit): Visited[] => {
    const site = code.sites[visit.site];
    return site ? [[site, visit]] : [];
  });
  return [...groupBy(all, ([{ owner }]) => owner)].map(([owner, visited]) => {
    const { name, first = 0, lines: texts = [] } = code.functions[owner] ?? {};
    // A condition shows the values that matter, and so the arguments add little.
    const hasCondition = visited.some(([{ kind }]) => kind === 'condition');
    const isShown = ([{ kind, isChange }, { values }]: Visited): boolean =>
      isChange ?? (values.length > 0 && !(hasCondition && kind === 'parameter'));
    const lines = [...groupBy(visited, ([{ line }]) => line)]
      .filter(([, ofLine]) => ofLine.some(isShown))
      .map(([line, ofLine]) => {
        const text = texts[line - first]?.trim() ?? '';
        const worths = ofLine.map((one) => rateVisit(code, turn, one, text));
        return { line, text, visited: ofLine, worth: worths.reduce((a, b) => Math.max(a, b)) };
      })
      .filter(({ text }) => name !== 'constructor' || !COPIES_ARGUMENT.test(text))
      .toSorted(byWorth);
    const way = visited.map(([, visit]) => nameWay(visit)).join();
    const size = lines.filter((one) => one.visited.some(isDeciding)).length;
    const isHash = visited.some(
      ([{ kind }, { values }]) => /return|condition/.test(kind) && HASH.test(values[0] ?? ''),
    );
    const worth = (lines[0]?.worth ?? -Infinity) + WORTH.size * weighCount(size);
    const shown = lines.slice(0, MAX_LINES);
    return { owner, way, lines: shown, all: lines, worth: worth + (isHash ? WORTH.hash : 0) };
  });
}

type Call = ReturnType<typeof rateCalls>[number] & { readonly turn: Turn; readonly index: number };

/**
 * For the fields in the conditions of some calls: the lines that have last set them on that node,
 * unless they are shown anyway. Fields are known only by their names, so no text claims a link.
 */
function findSetters<T extends Call>(best: readonly T[], calls: readonly T[]) {
  const shown = new Set(best.flatMap(({ lines }) => lines.map(({ text }) => text)));
  const found = best.flatMap(({ turn, index, worth, lines }) =>
    lines
      .filter(({ visited }) => visited.some(([{ kind }]) => kind === 'condition'))
      .flatMap(({ text }) => text.match(FIELDS) ?? [])
      .flatMap((field) => {
        const sets = ({ text }: Call['all'][number]): boolean => text.startsWith(`this${field} = `);
        const setter = calls.findLast(
          (one) => one.index <= index && one.turn.node === turn.node && one.all.some(sets),
        );
        const line = setter?.all.findLast(sets);
        if (!setter || !line || shown.has(line.text)) return [];
        shown.add(line.text);
        return [{ ...setter, lines: [line], worth, isRepeat: true }];
      }),
  );
  return found.slice(0, MAX_SETTERS);
}

/** The most telling first. A function is listed once for each way that it took. */
export function findDecisions(code: RunCode, violation: ProvenMoment): Decision[] {
  const distances = measureDistances(code, violation);
  const calls = code.turns.flatMap((turn, index) =>
    rateCalls(code, turn).flatMap((call) => {
      const [written, distance = 0] = [code.functions[call.owner], distances[index]];
      if (!written || !call.lines.some(({ visited }) => visited.some(isMoreThanCall))) return [];
      const worth = call.worth - distance + (written.isBelow ? WORTH.below : 0);
      return [{ ...call, turn, index, written, worth, isLast: distance === 0 }];
    }),
  );
  const waysOf = new Map<number, Set<string>>();
  const distinct = calls
    .toReversed()
    .toSorted(byWorth)
    .flatMap((call) => {
      const ways = waysOf.get(call.owner) ?? new Set();
      if (ways.has(call.way)) return [];
      // What a function did as the rule was broken is not a mere repeat of an earlier time.
      const repeats = call.isLast ? 0 : ways.size;
      waysOf.set(call.owner, ways.add(call.way));
      return [{ ...call, worth: call.worth + WORTH.repeat * repeats, isRepeat: repeats > 0 }];
    });
  const best = distinct.toSorted(byWorth).slice(0, MAX_DECISIONS);
  return [...best, ...findSetters(best, calls)]
    .toSorted(byWorth)
    .slice(0, MAX_DECISIONS)
    .map(({ turn: { node, at, cause }, index, written: { name, file, isBelow }, ...call }) => ({
      name,
      file,
      ...(isBelow && { isBelow }),
      isRepeat: call.isRepeat,
      turn: index,
      cause: cause?.text,
      node,
      at,
      lines: call.lines.map(({ line, text, visited }) => ({
        line,
        text,
        values: formatValues(visited),
      })),
    }));
}

/** For a report: the most telling ones of a few functions, with those of the graded lab first. */
export const findFirstDecisions = (code: RunCode, violation: ProvenMoment): Decision[] =>
  findDecisions(code, violation)
    .filter(({ isRepeat }) => !isRepeat)
    .slice(0, MAX_FIRST_DECISIONS)
    .toSorted(compareLabs);

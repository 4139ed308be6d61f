/** Ranks the functions that ran by their relevance to a violation. It doesn't know the bug. */
import type { Millis, NodeId } from '#harness';
import { PROMISE } from './preview-value.ts';
import type { ViolationMoment } from './proof-code.ts';
import type { CodeFunction, ProbeSite, RunCode, SiteVisit, Turn } from './run-code.ts';
import { findReactions, measureDistances } from './turn-distances.ts';
import { formatValues } from './turn-listing.ts';

/** A line that ran, with the values of its conditions and assignments. */
export type DecidingLine = {
  readonly line: number;
  readonly text: string;
  readonly values: string;
};

/** What one function did in one turn. */
export type Decision = Pick<CodeFunction, 'name' | 'file'> & {
  /** The turn's index. */
  readonly turn: number;
  readonly node: NodeId;
  readonly at: Millis;
  /** In source order. */
  readonly lines: readonly DecidingLine[];
};

const MAX_DECISIONS = 9;
const MAX_LINES = 4;
/** A reaction can corrupt state long before the violation, so its distance counts for less. */
const REACTION_SCALE = 0.25;

/** What makes a line worth reading, in the units of `measureDistances`. */
const WORTH = {
  condition: 1,
  /** It compares sizes, or picks among values. */
  choice: 0.4,
  change: 0.75,
  parameter: -0.5,
  /** In a stall, a task is still waiting at this line. */
  wait: 1.5,
  /** It reacts to a fault, and shrinking keeps only the faults that the failure needs. */
  reaction: 3,
  /** Per function: for each factor of e in its number of deciding lines. */
  size: 0.5,
  /** The function ran on a node other than the one that the rule blames. */
  elsewhere: -1,
  /** The function belongs to a lab that the graded one depends on. */
  below: -2,
  /** It only persists state, which can't matter in a run without a restart. */
  persists: -1.5,
  /** It computes or compares hashes, whose values tell a reader nothing. */
  hash: -3,
} as const;

type Visited = readonly [ProbeSite, SiteVisit];

/** A line can make a decision without a condition, and dispatching on a kind is hardly one. */
const CHOOSES = /\b(max|min|sort|toSorted|reduce|find\w*|filter|slice)\(| [<>]=? /;
const PERSISTS = /^#?(persist|save)/i;
const COPIES_ARGUMENT = /^this\.#?(\w+) = \1;$/;
const HASH = /^-?\d{8,}($| [<>])/;
const DISPATCHES = /\btypeof |\b(kind|type|op) [!=]==/;

function rateVisit(site: ProbeSite, text: string): number {
  if (site.kind === 'parameter') return WORTH.parameter;
  const choice = CHOOSES.test(text) ? WORTH.choice : 0;
  if (site.isChange) return choice + WORTH.change;
  if (site.kind !== 'condition') return choice > 0 ? WORTH.condition + choice : 0;
  return DISPATCHES.test(text) ? 0 : choice + WORTH.condition;
}

const isDeciding = ([{ kind, isChange }]: Visited): boolean => isChange ?? kind === 'condition';

/** A function that only forwards its arguments to an async one decides nothing. */
const isMoreThanCall = ([{ kind, isChange }, { values }]: Visited): boolean =>
  isChange ??
  (kind === 'return'
    ? values.some((value) => ![PROMISE, 'undefined', '{…}'].includes(value))
    : kind === 'wait' || (kind !== 'parameter' && values.length > 0));

const isOutcome = (one: Visited): boolean =>
  one[0].isChange ?? (one[0].kind === 'return' && isMoreThanCall(one));

function groupBy<T>(items: readonly T[], findKey: (item: T) => number): Map<number, T[]> {
  const groups = new Map<number, T[]>();
  for (const item of items) {
    const key = findKey(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

const byWorth = (a: { worth: number }, b: { worth: number }): number => b.worth - a.worth;

/** Rates each function that ran in a turn, and picks its most relevant lines. */
function rateCalls(code: RunCode, turn: Turn, reactions: readonly ProbeSite[]) {
  const isPending = ([, { site }]: Visited): boolean =>
    code.isStuck &&
    code.waits.some((one) => one.node === turn.node && one.site === site && one.open > 0);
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
    // A getter decides nothing, and a plain retry neither changes nor returns anything.
    const acts = visited.some(isDeciding) && visited.some(isOutcome);
    const isReaction = ([site]: Visited): boolean => acts && reactions.includes(site);
    const lines = [...groupBy(visited, ([{ line }]) => line)]
      .filter(([, ofLine]) => ofLine.some(isShown) || ofLine.some(isPending))
      .map(([line, ofLine]) => {
        const text = texts[line - first]?.trim() ?? '';
        const worths = ofLine.map((one) =>
          isReaction(one) ? WORTH.reaction : isPending(one) ? WORTH.wait : rateVisit(one[0], text),
        );
        return { line, text, visited: ofLine, worth: worths.reduce((a, b) => Math.max(a, b)) };
      })
      .filter(({ text }) => name !== 'constructor' || !COPIES_ARGUMENT.test(text))
      .toSorted(byWorth);
    const size = lines.filter((one) => one.visited.some(isDeciding)).length;
    const isHash = visited.some(
      ([{ kind }, { values }]) => /return|condition/.test(kind) && HASH.test(values[0] ?? ''),
    );
    const worth = (lines[0]?.worth ?? -Infinity) + WORTH.size * Math.log(Math.max(1, size));
    const shown = lines.slice(0, MAX_LINES);
    const scale = !code.isStuck && visited.some(isReaction) ? REACTION_SCALE : 1;
    return { owner, lines: shown, scale, worth: worth + (isHash ? WORTH.hash : 0) };
  });
}

/** The most relevant functions first, each with its most relevant turn. */
export function findDecisions(code: RunCode, violation: ViolationMoment): Decision[] {
  if (code.blamesGivenCode) return [];
  const distances = measureDistances(code, violation);
  const hasRestart = code.turns.some(({ cause }) => cause?.isRestart);
  const reactions = findReactions(code);
  const calls = code.turns.map((turn, index) =>
    rateCalls(code, turn, reactions[index] ?? []).flatMap((call) => {
      const [written, distance = 0] = [code.functions[call.owner], distances[index]];
      if (!written || !call.lines.some(({ visited }) => visited.some(isMoreThanCall))) return [];
      const elsewhere = turn.node === violation.node ? 0 : WORTH.elsewhere;
      const persists = !hasRestart && PERSISTS.test(written.name) ? WORTH.persists : 0;
      const below = written.isInDependency ? WORTH.below : 0;
      const worth = call.worth + call.scale * (elsewhere - distance) + persists + below;
      return [{ ...call, turn, index, written, worth }];
    }),
  );
  const seen = new Set<number>();
  // Ties go to the later turn, and within a turn to the function that ran first.
  return calls
    .toReversed()
    .flat()
    .toSorted(byWorth)
    .filter(({ owner }) => !seen.has(owner) && seen.add(owner))
    .slice(0, MAX_DECISIONS)
    .map(({ turn: { node, at }, index, written: { name, file }, lines }) => ({
      name,
      file,
      turn: index,
      node,
      at,
      lines: lines
        .toSorted((a, b) => a.line - b.line)
        .map(({ line, text, visited }) => ({ line, text, values: formatValues(visited) })),
    }));
}

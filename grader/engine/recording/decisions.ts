/**
 * Chooses which of the student's functions a failure report and its hint show. It doesn't know the
 * bug: it ranks each function that ran by how close it was to the violation in the causal chain, by
 * how much it decided, and by the keywords that it shares with the violation.
 */
import type { Millis, NodeId } from '#harness';
import type { Violation } from '../../kit/monitor.ts';
import { createKeywordScorer } from './keyword-match.ts';
import { PROMISE } from './preview-value.ts';
import type { CodeFunction, ProbeSite, RunCode, SiteVisit, Turn } from './run-code.ts';
import { findFaultReactions, measureDistances } from './turn-distances.ts';
import { formatValues } from './turn-listing.ts';

/** A line that ran, with the values of its conditions and assignments. */
export type DecidingLine = {
  readonly line: number;
  readonly text: string;
  readonly values: string;
};

/** What one function did in one *turn*, a node's handling of one event. */
export type Decision = Pick<CodeFunction, 'name' | 'file'> & {
  /** The turn's index. */
  readonly turn: number;
  readonly node: NodeId;
  readonly at: Millis;
  /** In source order. */
  readonly lines: readonly DecidingLine[];
};

export type RankedDecisions = {
  /** The best function, unless nothing but its timing connects it to the violation. */
  readonly main: Decision | undefined;
  /** The remaining functions, best first. */
  readonly others: readonly Decision[];
};

const MAX_DECISIONS = 9;
const MAX_LINES = 4;
/** Reacting to a fault can corrupt state long before the violation, so distance counts for less. */
const REACTION_DISTANCE_FACTOR = 0.25;
/** The keyword score of one word that at most a quarter of the program's functions contain. */
const MIN_KEYWORD_SCORE = Math.log(4);

/** Scores, in the units of `measureDistances`. A function gets the score of its best line. */
const LINE_SCORES = {
  condition: 1,
  /** Added if the line compares sizes or picks among values. */
  choice: 0.4,
  assignment: 0.75,
  parameter: -0.5,
  /** In a stall, a task is still waiting at this line. */
  blocked: 1.5,
  /** The line reacts to a fault. Shrinking keeps only the faults that the failure needs. */
  reaction: 4,
} as const;

/** Adjustments to a function's score. */
const FUNCTION_SCORES = {
  /** Times the logarithm of its number of conditions and assignments. */
  size: 0.5,
  /** Times the square root of the keyword score of its executed lines, and of its name. */
  keywords: 1,
  nameKeywords: 0.5,
  /** It ran on a node other than the one that the rule blames. */
  otherNode: -1,
  /** It belongs to a lab that the graded one depends on. */
  dependency: -2,
  /** It only persists state, which can't matter in a run without a restart. */
  persists: -1.5,
  /** It computes or compares hashes, whose values tell a reader nothing. */
  hash: -3,
} as const;

/** An instrumented location, and what it recorded in one turn. */
type Visit = readonly [ProbeSite, SiteVisit];

/** A line such as `x = Math.max(a, b)` makes a choice without an `if`. */
const CHOOSES = /\b(max|min|sort|toSorted|reduce|find\w*|filter|slice)\(| [<>]=? /;
/** `message.kind === 'Ping'` only routes a message. */
const DISPATCHES = /\btypeof |\b(kind|type|op) [!=]==/;
const PERSISTS = /^#?(persist|save)/i;
const COPIES_ARGUMENT = /^this\.#?(\w+) = \1;$/;
const HASH_VALUE = /^-?\d{8,}($| [<>])/;

function scoreSite(site: ProbeSite, text: string): number {
  if (site.kind === 'parameter') return LINE_SCORES.parameter;
  const choice = CHOOSES.test(text) ? LINE_SCORES.choice : 0;
  if (site.isChange) return choice + LINE_SCORES.assignment;
  if (site.kind !== 'condition') return choice > 0 ? LINE_SCORES.condition + choice : 0;
  return DISPATCHES.test(text) ? 0 : choice + LINE_SCORES.condition;
}

const isConditionOrChange = ([{ kind, isChange }]: Visit): boolean =>
  isChange ?? kind === 'condition';

/** False for all visits of a function that only forwards its arguments to an async one. */
const isInformative = ([{ kind, isChange }, { values }]: Visit): boolean =>
  isChange ??
  (kind === 'return'
    ? values.some((value) => ![PROMISE, 'undefined', '{…}'].includes(value))
    : kind === 'wait' || (kind !== 'parameter' && values.length > 0));

const isChangeOrResult = (visit: Visit): boolean =>
  visit[0].isChange ?? (visit[0].kind === 'return' && isInformative(visit));

const isHash = ([{ kind }, { values }]: Visit): boolean =>
  /return|condition/.test(kind) && HASH_VALUE.test(values[0] ?? '');

function groupBy<T>(items: readonly T[], findKey: (item: T) => number): Map<number, T[]> {
  const groups = new Map<number, T[]>();
  for (const item of items) {
    const key = findKey(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score;

/** Scores each function that ran in a turn by its own lines, which are listed best first. */
function scoreCalls(code: RunCode, turn: Turn, reactions: readonly ProbeSite[]) {
  const isBlocked = ([, { site }]: Visit): boolean =>
    code.isStuck &&
    code.waits.some((wait) => wait.node === turn.node && wait.site === site && wait.open > 0);
  const turnVisits = turn.visits.flatMap((visit): Visit[] => {
    const site = code.sites[visit.site];
    return site ? [[site, visit]] : [];
  });
  return [...groupBy(turnVisits, ([{ owner }]) => owner)].flatMap(([owner, visits]) => {
    const func = code.functions[owner];
    if (!func) return [];
    // A condition shows the values that matter, and so the arguments add little.
    const hasCondition = visits.some(([{ kind }]) => kind === 'condition');
    const isShown = ([{ kind, isChange }, { values }]: Visit): boolean =>
      isChange ?? (values.length > 0 && !(hasCondition && kind === 'parameter'));
    // A getter decides nothing, and a plain retry neither changes nor returns anything.
    const acts = visits.some(isConditionOrChange) && visits.some(isChangeOrResult);
    const isReaction = ([site]: Visit): boolean => acts && reactions.includes(site);
    const scoreVisit = (visit: Visit, text: string): number => {
      if (isReaction(visit)) return LINE_SCORES.reaction;
      return isBlocked(visit) ? LINE_SCORES.blocked : scoreSite(visit[0], text);
    };
    const lines = [...groupBy(visits, ([{ line }]) => line)]
      .filter(([, lineVisits]) => lineVisits.some(isShown) || lineVisits.some(isBlocked))
      .map(([line, lineVisits]) => {
        const text = func.lines[line - func.first]?.trim() ?? '';
        const score = lineVisits.map((v) => scoreVisit(v, text)).reduce((a, b) => Math.max(a, b));
        return { line, text, visits: lineVisits, score };
      })
      .filter(({ text }) => func.name !== 'constructor' || !COPIES_ARGUMENT.test(text))
      .toSorted(byScore);
    if (!lines.slice(0, MAX_LINES).some((line) => line.visits.some(isInformative))) return [];
    const size = lines.filter((line) => line.visits.some(isConditionOrChange)).length;
    const score =
      (lines[0]?.score ?? 0) +
      FUNCTION_SCORES.size * Math.log(Math.max(1, size)) +
      (visits.some(isHash) ? FUNCTION_SCORES.hash : 0);
    return [{ func, lines, score, reacts: visits.some(isReaction), waits: visits.some(isBlocked) }];
  });
}

/** Ranks the functions that ran. Each is listed once, with its most relevant turn. */
export function rankDecisions(code: RunCode, violation: Violation): RankedDecisions {
  if (code.blamesGivenCode) return { main: undefined, others: [] };
  const distances = measureDistances(code, violation);
  const hasRestart = code.turns.some(({ cause }) => cause?.isRestart);
  const reactions = findFaultReactions(code);
  const scoreKeywords = createKeywordScorer(code.functions, violation);
  const calls = code.turns.map((turn, index) =>
    scoreCalls(code, turn, reactions[index] ?? []).map(({ func, lines, ...call }) => {
      // A callback has no name of its own, so the enclosing function's name counts too.
      const name = `${func.name} ${code.functions[func.outer ?? -1]?.name ?? ''}`;
      const keywords = scoreKeywords([name, ...lines.map(({ text }) => text)].join(' '));
      const otherNode = turn.node === violation.node ? 0 : FUNCTION_SCORES.otherNode;
      const distanceFactor = call.reacts && !code.isStuck ? REACTION_DISTANCE_FACTOR : 1;
      const score =
        call.score +
        distanceFactor * (otherNode - (distances[index] ?? 0)) +
        FUNCTION_SCORES.keywords * Math.sqrt(keywords) +
        FUNCTION_SCORES.nameKeywords * Math.sqrt(scoreKeywords(name)) +
        (!hasRestart && PERSISTS.test(func.name) ? FUNCTION_SCORES.persists : 0) +
        (func.isInDependency ? FUNCTION_SCORES.dependency : 0);
      const isRelated = call.reacts || call.waits || keywords >= MIN_KEYWORD_SCORE;
      return { func, lines, turn, index, score, isRelated };
    }),
  );
  const seen = new Set<CodeFunction>();
  // Ties go to the later turn, and within a turn to the function that ran first.
  const best = calls
    .toReversed()
    .flat()
    .toSorted(byScore)
    .filter(({ func }) => !seen.has(func) && seen.add(func))
    .slice(0, MAX_DECISIONS);
  const decisions = best.map(({ turn: { node, at }, index, func: { name, file }, lines }) => ({
    name,
    file,
    turn: index,
    node,
    at,
    lines: lines
      .slice(0, MAX_LINES)
      .toSorted((a, b) => a.line - b.line)
      .map(({ line, text, visits }) => ({ line, text, values: formatValues(visits) })),
  }));
  const main = best[0]?.isRelated ? decisions.shift() : undefined;
  return { main, others: decisions };
}

/** All ranked functions, best first. */
export function findDecisions(code: RunCode, violation: Violation): readonly Decision[] {
  const { main, others } = rankDecisions(code, violation);
  return main ? [main, ...others] : others;
}

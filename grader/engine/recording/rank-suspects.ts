/**
 * Chooses which of the student's functions a failure report and its hint show. It doesn't know the
 * bug: it ranks each function that ran by how close it was to the violation in the causal chain, by
 * the branches and assignments that it ran, and by the keywords that it shares with the violation.
 */
import type { Millis, NodeId } from '#harness';
import type { Violation } from '../../kit/monitor.ts';
import { groupBy } from '../base/group-by.ts';
import { findEvidenceTurns } from './evidence.ts';
import { createKeywordScorer } from './keyword-match.ts';
import { PROMISE } from './preview-value.ts';
import type { CodeFunction, ProbeSite, Recording, SiteVisit, Turn } from './recording.ts';
import { findFaultSites, measureDistances } from './turn-distances.ts';
import { formatValues } from './turn-listing.ts';

/** A line that ran, with the values of its conditions and assignments. */
export type ExecutedLine = {
  readonly line: number;
  readonly text: string;
  readonly values: string;
};

/** What one function did in one *turn*, a node's handling of one event. */
export type Suspect = Pick<CodeFunction, 'name' | 'file'> & {
  readonly turn: number; // The turn's index.
  readonly node: NodeId;
  readonly at: Millis;
  /** In source order. */
  readonly lines: readonly ExecutedLine[];
};

export type RankedSuspects = {
  /** Most suspicious first. */
  readonly all: readonly Suspect[];
  /** The most suspicious function, unless nothing but its timing connects it to the violation. */
  readonly main: Suspect | undefined;
  readonly others: readonly Suspect[]; // All but `main`.
};

const MAX_SUSPECTS = 9;
const MAX_LINES = 4;
/** Scales down the distance of a fault handler, which can corrupt state long before a violation. */
const FAULT_DISTANCE_FACTOR = 0.25;
/** The score for sharing one word with the violation, if a quarter of all functions contain it. */
const MIN_KEYWORD_SCORE = Math.log(4);

/** Suspicion points for a line. A function starts with the points of its highest-scoring line. */
const LINE_SCORES = {
  condition: 1,
  /** Added if the line compares sizes or picks among values. */
  choice: 0.4,
  assignment: 0.75,
  parameter: -0.5,
  /** The run is stuck, and a task is still waiting at this line. */
  blocked: 1.5,
  /** The line handles a restart or a timeout. Every fault left in a shrunk run is relevant. */
  handlesFault: 4,
} as const;

/** Points added to a function's score. Its causal distance from the violation is subtracted. */
const FUNCTION_SCORES = {
  /** The weight of log(number of lines that ran a condition or an assignment). */
  size: 0.5,
  /** The weights of sqrt(keyword score), for its executed lines and for its name alone. */
  keywords: 1,
  nameKeywords: 0.5,
  /** It ran on a node other than the one that the rule blames. */
  otherNode: -1,
  /** It belongs to a lab that the graded one depends on. */
  dependency: -2,
} as const;

/** An instrumented location, and what it recorded in one turn. */
type Visit = readonly [ProbeSite, SiteVisit];

/** A line such as `x = Math.max(a, b)` makes a choice without an `if`. */
const CHOOSES = /\b(max|min|sort|toSorted|reduce|find\w*|filter|slice)\(| [<>]=? /;
const COPIES_ARGUMENT = /^this\.#?(\w+) = \1;$/;

function scoreSite(site: ProbeSite, text: string): number {
  if (site.kind === 'parameter') return LINE_SCORES.parameter;
  const choice = CHOOSES.test(text) ? LINE_SCORES.choice : 0;
  if (site.isWrite) return choice + LINE_SCORES.assignment;
  return site.kind === 'condition' || choice > 0 ? choice + LINE_SCORES.condition : 0;
}

const isConditionOrWrite = ([{ kind, isWrite }]: Visit): boolean => isWrite ?? kind === 'condition';

/** Whether the visit shows a write, an `await` or a useful value. A mere wrapper has none. */
const isInformative = ([{ kind, isWrite }, { values }]: Visit): boolean =>
  isWrite ??
  (kind === 'return'
    ? values.some((value) => ![PROMISE, 'undefined', '{…}'].includes(value))
    : kind === 'wait' || (kind !== 'parameter' && values.length > 0));

const isWriteOrResult = (visit: Visit): boolean =>
  visit[0].isWrite ?? (visit[0].kind === 'return' && isInformative(visit));

const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score;

/** Scores each function that ran in a turn by its own lines, which are listed best first. */
function scoreCalls(recording: Recording, turn: Turn, faultSites: readonly ProbeSite[]) {
  const isBlocked = ([, { site }]: Visit): boolean =>
    recording.isStuck &&
    recording.waits.some((wait) => wait.node === turn.node && wait.site === site && wait.open > 0);
  const turnVisits = turn.visits.flatMap((visit): Visit[] => {
    const site = recording.sites[visit.site];
    return site ? [[site, visit]] : [];
  });
  return [...groupBy(turnVisits, ([{ funcIndex }]) => funcIndex)].flatMap(([funcIndex, visits]) => {
    const func = recording.functions[funcIndex];
    if (!func) return [];
    // A condition already shows the values that matter, so hide the parameters if there is one.
    const hasCondition = visits.some(([{ kind }]) => kind === 'condition');
    const isShown = ([{ kind, isWrite }, { values }]: Visit): boolean =>
      isWrite ?? (values.length > 0 && !(hasCondition && kind === 'parameter'));
    // A getter (no branch or write) or a plain retry (no write or result) doesn't handle a fault.
    const hasEffect = visits.some(isConditionOrWrite) && visits.some(isWriteOrResult);
    const isAtFaultSite = ([site]: Visit): boolean => hasEffect && faultSites.includes(site);
    const scoreVisit = (visit: Visit, text: string): number => {
      if (isAtFaultSite(visit)) return LINE_SCORES.handlesFault;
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
    const size = lines.filter((line) => line.visits.some(isConditionOrWrite)).length;
    const score = (lines[0]?.score ?? 0) + FUNCTION_SCORES.size * Math.log(Math.max(1, size));
    const handlesFault = visits.some(isAtFaultSite);
    return [{ func, lines, score, handlesFault, waits: visits.some(isBlocked) }];
  });
}

/** Ranks the functions that ran. Each is listed once, with its most relevant turn. */
export function rankSuspects(recording: Recording, violation: Violation): RankedSuspects {
  if (recording.blamesProvidedCode) return { all: [], main: undefined, others: [] };
  const distances = measureDistances(recording, violation);
  const faultSites = findFaultSites(recording);
  const scoreKeywords = createKeywordScorer(recording.functions, violation);
  const calls = recording.turns.map((turn, index) =>
    scoreCalls(recording, turn, faultSites[index] ?? []).map(({ func, lines, ...call }) => {
      // A callback has no name of its own, so the enclosing function's name counts too.
      const name = `${func.name} ${recording.functions[func.outer ?? -1]?.name ?? ''}`;
      const nameKeywords = scoreKeywords(name);
      const keywords = scoreKeywords([name, ...lines.map(({ text }) => text)].join(' '));
      const otherNode = turn.node === violation.node ? 0 : FUNCTION_SCORES.otherNode;
      const distanceFactor = call.handlesFault && !recording.isStuck ? FAULT_DISTANCE_FACTOR : 1;
      const score =
        call.score +
        distanceFactor * (otherNode - (distances[index] ?? 0)) +
        FUNCTION_SCORES.keywords * Math.sqrt(keywords) +
        FUNCTION_SCORES.nameKeywords * Math.sqrt(nameKeywords) +
        (func.isInDependency ? FUNCTION_SCORES.dependency : 0);
      const isRelated =
        call.handlesFault || call.waits || nameKeywords > 0 || keywords >= MIN_KEYWORD_SCORE;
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
    .slice(0, MAX_SUSPECTS);
  const all = best.map(({ turn: { node, at }, index, func: { name, file }, lines }) => ({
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
  const main = best[0]?.isRelated ? all[0] : undefined;
  return { all, main, others: all.slice(main ? 1 : 0) };
}

/** The turns of the ranked functions that the violation doesn't cite, in run order. */
export function findContextTurns(recording: Recording, violation: Violation): Turn[] {
  const ranked = new Set(rankSuspects(recording, violation).all.map(({ turn }) => turn));
  const evidence = findEvidenceTurns(recording, violation);
  return recording.turns.filter((turn, index) => ranked.has(index) && !evidence.includes(turn));
}

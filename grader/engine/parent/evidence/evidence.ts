/**
 * Finds the source lines and turns (handler executions) behind the events that a rule violation
 * cites as evidence. Those events are listed in `violation.proof`.
 */
import type { NodeId, Proof } from '#harness';
import type { CodeLocation, Recording, Turn } from '../../protocol/recording.ts';

/** The source line that handled or caused a cited event. It isn't necessarily wrong. */
export type EvidenceLine = Proof & {
  /** "saved", "replied", "handled", … */
  readonly verb: string;
  readonly file: string;
  readonly line: number;
  /** The enclosing function. If the line is in a closure, that function may have returned. */
  readonly functionName: string;
};

type NodeAndTime = Pick<Proof, 'node' | 'at'>;
export type ViolationEvidence = NodeAndTime & { readonly proof: readonly Proof[] };

const MAX_WAITING_NODES = 3;
const MAX_TURNS_PER_EVENT = 2;

const listTurnsAt = ({ turns }: Recording, { node, at }: NodeAndTime): Turn[] =>
  turns
    .filter((turn) => turn.node === node)
    .filter((turn) => turn.at === at || turn.effects.some((effect) => effect.at === at));

/** Returns the last few of the node's turns that ran, or had an effect, at the given time. */
export const findTurnsAt = (recording: Recording, when: NodeAndTime): Turn[] =>
  listTurnsAt(recording, when).slice(-MAX_TURNS_PER_EVENT);

/** Returns the turn that handled or caused a cited event. Without an event ID, matches by time. */
const findEventTurns = (recording: Recording, cited: Proof): Turn[] =>
  cited.event === undefined
    ? findTurnsAt(recording, cited)
    : recording.turns.filter(({ cause, effects }) =>
        [cause, ...effects].some((item) => item?.event === cited.event),
      );

/** Returns the first source line that ran in a turn, skipping one-line wrapper functions. */
export function findEntryLine(
  { sites, functions }: Recording,
  { visits }: Turn,
): CodeLocation | undefined {
  const visited = visits.flatMap(({ site }) => sites[site] ?? []);
  return visited.find((site) => (functions[site.funcIndex]?.lines.length ?? 0) > 1) ?? visited[0];
}

function findEvidenceLine(recording: Recording, cited: Proof): EvidenceLine | undefined {
  const [turn] = cited.event === undefined ? [] : findEventTurns(recording, cited);
  if (!turn) return undefined;
  const effect = turn.effects.find(({ event }) => event === cited.event);
  const { verb = 'handled', stack = [findEntryLine(recording, turn) ?? []].flat() } = effect ?? {};
  const [location] = stack;
  const func = location && recording.functions[location.funcIndex];
  if (!location || !func) return undefined;
  return { ...cited, verb, file: func.file, line: location.line, functionName: func.name };
}

/** Skips a cited event if it has no ID, or if none of the student's code ran for it. */
export const findEvidenceLines = (recording: Recording, proof: readonly Proof[]): EvidenceLine[] =>
  proof.flatMap((cited) => findEvidenceLine(recording, cited) ?? []);

export const findLineOfEvent = (lines: readonly EvidenceLine[], cited: Proof) =>
  lines.find((line) =>
    (['at', 'node', 'text', 'event'] as const).every((key) => line[key] === cited[key]),
  );

/** The nodes whose waiting tasks may explain a stall, starting with the blamed node. */
export function listWaitingNodes(recording: Recording, violation: ViolationEvidence): NodeId[] {
  // Waiting tasks matter only if a deadline was missed or no code ran at the time of the violation.
  if (!recording.isStuck && findTurnsAt(recording, violation).length > 0) return [];
  const waiting = new Set(recording.waits.map(({ node }) => node));
  const citedNodes = new Set([violation, ...violation.proof].map(({ node }) => node));
  const suspects = [...citedNodes].filter((node) => waiting.has(node));
  // A rule may blame no node at all, or a node that runs no student code.
  return (suspects.length > 0 ? suspects : [...waiting]).slice(0, MAX_WAITING_NODES);
}

/** Returns the turns behind a violation and the events that it cites, in run order. */
export function findEvidenceTurns(recording: Recording, violation: ViolationEvidence): Turn[] {
  const cited = violation.proof.flatMap((event) => findEventTurns(recording, event));
  const evidence = new Set([...cited, ...findTurnsAt(recording, violation)]);
  return recording.turns.filter((turn) => evidence.has(turn));
}

/**
 * A rule violation cites events as evidence (`violation.proof`; each `Proof` is one cited event).
 * For reports, this finds the source lines and turns (handler executions) behind those events.
 */
import type { NodeId, Proof } from '#harness';
import type { CodeLocation, Recording, Turn } from './recording.ts';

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
/** How many turns to show in addition to those behind the cited events. */
const MAX_EARLIER_TURNS = 3;
const MAX_STALL_TURNS = 8;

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

/** Picks the turns that add code coverage, newest first. `toKey` sets the unit of coverage. */
function pickByCoverage(
  candidates: readonly Turn[],
  shown: readonly Turn[],
  toKey: (site: number) => number | undefined,
  limit: number,
): Turn[] {
  const listKeys = ({ visits }: Turn) => visits.map(({ site }) => toKey(site));
  const seen = new Set(shown.flatMap(listKeys));
  const addsCoverage = (turn: Turn): boolean => {
    const { size: sizeBefore } = seen;
    for (const key of listKeys(turn)) seen.add(key);
    return seen.size > sizeBefore;
  };
  return candidates.toReversed().filter(addsCoverage).slice(0, limit);
}

/** Whether the violation is about something that didn't happen in time. */
const isStall = (recording: Recording, violation: NodeAndTime): boolean =>
  recording.isStuck || findTurnsAt(recording, violation).length === 0;

/** The nodes whose waiting tasks may explain a stall, starting with the blamed node. */
export function listWaitingNodes(recording: Recording, violation: ViolationEvidence): NodeId[] {
  if (!isStall(recording, violation)) return [];
  const waiting = new Set(recording.waits.map(({ node }) => node));
  const citedNodes = new Set([violation, ...violation.proof].map(({ node }) => node));
  const suspects = [...citedNodes].filter((node) => waiting.has(node));
  // A rule may blame no node at all, or a node that runs no student code.
  return (suspects.length > 0 ? suspects : [...waiting]).slice(0, MAX_WAITING_NODES);
}

/**
 * Selects the turns to show, in run order. `evidence` holds the turns behind the cited events.
 * `earlier` adds context: the blamed node's latest turns that ran other functions. After a stall,
 * it instead holds the latest turns that ran other lines, on any node.
 */
export function findEvidenceTurns(
  recording: Recording,
  violation: ViolationEvidence,
): { readonly evidence: Turn[]; readonly earlier: Turn[] } {
  const { turns, sites } = recording;
  const evidence = [
    ...violation.proof.flatMap((cited) => findEventTurns(recording, cited)),
    ...findTurnsAt(recording, violation),
  ];
  const isBlamed = ({ node }: Turn): boolean => node === violation.node;
  const [blamedTurns, others] = [turns.filter(isBlamed), turns.filter((turn) => !isBlamed(turn))];
  const shown = evidence.filter(isBlamed);
  const extra = isStall(recording, violation)
    ? pickByCoverage([...others, ...blamedTurns], shown, (site) => site, MAX_STALL_TURNS)
    : pickByCoverage(blamedTurns, shown, (site) => sites[site]?.funcIndex, MAX_EARLIER_TURNS);
  return {
    evidence: turns.filter((turn) => evidence.includes(turn)),
    earlier: turns.filter((turn) => extra.includes(turn) && !evidence.includes(turn)),
  };
}

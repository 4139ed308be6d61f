/**
 * Finds the source lines and turns (one node's handling of one event) behind a *proof*: the events,
 * or *rows*, that show a rule violation.
 */
import type { NodeId, Proof } from '#harness';
import type { CodePlace, RunCode, Turn } from './run-code.ts';

/** The source line that handled or caused a proof row's event. It isn't necessarily wrong. */
export type ProofPlace = Proof & {
  /** "saved", "replied", "handled", … */
  readonly verb: string;
  readonly file: string;
  readonly line: number;
  /** The function whose source contains the line, which may be in a closure that outlives it. */
  readonly inside: string;
};

type Moment = Pick<Proof, 'node' | 'at'>;
/** The node, time and proof of a rule violation. */
export type ViolationMoment = Moment & { readonly proof: readonly Proof[] };

const MAX_WAITING_NODES = 3;
const MAX_ROW_TURNS = 2;
/** How many turns to show in addition to those in the proof. */
const MAX_EARLIER_TURNS = 3;
const MAX_STALL_TURNS = 8;

const listTurnsAt = ({ turns }: RunCode, { node, at }: Moment): Turn[] =>
  turns
    .filter((turn) => turn.node === node)
    .filter((turn) => turn.at === at || turn.effects.some((effect) => effect.at === at));

/** Returns the last few of the node's turns that ran, or had an effect, at the given time. */
export const findTurnsAt = (code: RunCode, moment: Moment): Turn[] =>
  listTurnsAt(code, moment).slice(-MAX_ROW_TURNS);

/** Returns the turn that handled or caused the row's event, or else the turns at the row's time. */
const findRowTurns = (code: RunCode, row: Proof): Turn[] =>
  row.event === undefined
    ? findTurnsAt(code, row)
    : code.turns.filter(({ cause, effects }) =>
        [cause, ...effects].some((item) => item?.event === row.event),
      );

/** Returns the first source line that ran in a turn, skipping one-line wrapper functions. */
export function findEntryLine(
  { sites, functions }: RunCode,
  { visits }: Turn,
): CodePlace | undefined {
  const visited = visits.flatMap(({ site }) => sites[site] ?? []);
  return visited.find(({ owner }) => (functions[owner]?.lines.length ?? 0) > 1) ?? visited[0];
}

function findProofPlace(code: RunCode, row: Proof): ProofPlace | undefined {
  const [turn] = row.event === undefined ? [] : findRowTurns(code, row);
  if (!turn) return undefined;
  const effect = turn.effects.find(({ event }) => event === row.event);
  const { verb = 'handled', places = [findEntryLine(code, turn) ?? []].flat() } = effect ?? {};
  const [place] = places;
  const owner = place && code.functions[place.owner];
  if (!place || !owner) return undefined;
  return { ...row, verb, file: owner.file, line: place.line, inside: owner.name };
}

/** A row has no place if it cites no event, or if none of the student's code ran for its event. */
export const findProofPlaces = (code: RunCode, proof: readonly Proof[]): ProofPlace[] =>
  proof.flatMap((row) => findProofPlace(code, row) ?? []);

export const findPlaceOfRow = (places: readonly ProofPlace[], row: Proof): ProofPlace | undefined =>
  places.find((place) =>
    (['at', 'node', 'text', 'event'] as const).every((key) => place[key] === row[key]),
  );

/** Keeps, latest first, each turn that ran code (per `toKey`) that no later or shown turn ran. */
function findNovelTurns(
  candidates: readonly Turn[],
  shown: readonly Turn[],
  toKey: (site: number) => number | undefined,
): Turn[] {
  const listKeys = ({ visits }: Turn) => visits.map(({ site }) => toKey(site));
  const seen = new Set(shown.flatMap(listKeys));
  return candidates.toReversed().filter((turn) => {
    const { size: sizeBefore } = seen;
    for (const key of listKeys(turn)) seen.add(key);
    return seen.size > sizeBefore;
  });
}

/** Whether the violation is about something that didn't happen in time. */
const isStall = (code: RunCode, violation: Moment): boolean =>
  code.isStuck || findTurnsAt(code, violation).length === 0;

/** The nodes whose waiting tasks may explain a stall, starting with the blamed node. */
export function listWaitingNodes(code: RunCode, violation: ViolationMoment): NodeId[] {
  if (!isStall(code, violation)) return [];
  const waiting = new Set(code.waits.map(({ node }) => node));
  const inProof = new Set([violation, ...violation.proof].map(({ node }) => node));
  const suspects = [...inProof].filter((node) => waiting.has(node));
  // A rule may blame no node at all, or a node that runs no student code.
  return (suspects.length > 0 ? suspects : [...waiting]).slice(0, MAX_WAITING_NODES);
}

/**
 * Selects the turns to show, in run order. `proving` has the proof's turns. `earlier` has the
 * blamed node's last turns in other functions or, for a stall, the last turn that ran each line.
 */
export function findProofTurns(
  code: RunCode,
  violation: ViolationMoment,
): { readonly proving: Turn[]; readonly earlier: Turn[] } {
  const { turns, sites } = code;
  const proving = [
    ...violation.proof.flatMap((row) => findRowTurns(code, row)),
    ...findTurnsAt(code, violation),
  ];
  const isBlamed = ({ node }: Turn): boolean => node === violation.node;
  const [blamedTurns, others] = [turns.filter(isBlamed), turns.filter((turn) => !isBlamed(turn))];
  const shown = proving.filter(isBlamed);
  const extra = isStall(code, violation)
    ? findNovelTurns([...others, ...blamedTurns], shown, (site) => site).slice(0, MAX_STALL_TURNS)
    : findNovelTurns(blamedTurns, shown, (site) => sites[site]?.owner).slice(0, MAX_EARLIER_TURNS);
  return {
    proving: turns.filter((turn) => proving.includes(turn)),
    earlier: turns.filter((turn) => extra.includes(turn) && !proving.includes(turn)),
  };
}

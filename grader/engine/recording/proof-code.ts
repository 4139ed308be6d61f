/** Finds the turns and the lines behind the rows of a proof. */
import type { NodeId, Proof } from '#harness';
import type { CodePlace, Effect, RunCode, Turn } from './run-code.ts';

/** The student's line behind a row of a proof: a fact about the run, and not an accusation. */
export type ProofPlace = Proof & {
  /** "saved", "replied", "handled", …; "meanwhile saved", if the row does not speak of a save. */
  readonly verb: string;
  readonly file: string;
  readonly line: number;
  /** The function of that line, and those that called it. */
  readonly names: readonly string[];
};

type Moment = Pick<Proof, 'node' | 'at'>;
/** Where and when a rule was broken, and how. */
export type ProvenMoment = Moment & { readonly proof: readonly Proof[] };

const MAX_NAMES = 3;
const MAX_WAITING_NODES = 3;
const MAX_TURNS_OF_ROW = 2;
/** Turns that are shown besides those of the proof. */
const MAX_EARLIER_TURNS = 3;
const MAX_TURNS_OF_STUCK_RUN = 8;

/** For a row that names no event: of several at its moment, these words tell which it means. */
const WORDS_OF_VERB: Readonly<Record<string, RegExp>> = {
  handled:
    /^(receives|gets|hears|learns|(re)?starts|is (asked|told)|the application)|, (comes$|arrives)/,
  saved: /\b(sav|disk|durable|stor|writ|(its|the) log\b)/,
  applied: /\b(appl(y|ies|ied)|execut)/,
  replied: /\b(repl(y|ies)|answer|vot|grant|acknowledg|accept|refus|confirm)/,
  returned: /\b(return|answer|says|reads)/,
  sent: /\b(send|sent\b|ask|tell|acts as)/,
};

const listWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

function countCommonWords(one: string, other: string): number {
  const words = new Set(listWords(one));
  return new Set(listWords(other).filter((word) => words.has(word))).size;
}

const listTurnsAt = ({ turns }: RunCode, { node, at }: Moment): Turn[] =>
  turns
    .filter((turn) => turn.node === node)
    .filter((turn) => turn.at === at || turn.effects.some((effect) => effect.at === at));

/** The last turns that ran at this moment, or whose effects took place then. */
export const findTurnsAt = (code: RunCode, moment: Moment): Turn[] =>
  listTurnsAt(code, moment).slice(-MAX_TURNS_OF_ROW);

/** An application may make ten calls in one instant: a row of mere words means those like it. */
function findTurnsOfRow(code: RunCode, row: Proof): Turn[] {
  const turns = listTurnsAt(code, row);
  if (row.event !== undefined)
    return turns.filter(({ cause, effects }) =>
      [cause, ...effects].some((one) => one?.event === row.event),
    );
  const ratings = turns.map(({ cause, effects }) =>
    countCommonWords(row.text, [cause, ...effects].map((one) => one?.text).join()),
  );
  const best = Math.max(...ratings);
  const isFew = turns.length <= MAX_TURNS_OF_ROW;
  return turns.filter((_, i) => isFew || ratings[i] === best).slice(-MAX_TURNS_OF_ROW);
}

/** Where the code of a turn begins. A function that only calls another one says nothing. */
export function findEntrance(
  { sites, functions }: RunCode,
  { visits }: Turn,
): CodePlace | undefined {
  const visited = visits.flatMap(({ site }) => sites[site] ?? []);
  return visited.find(({ owner }) => (functions[owner]?.lines.length ?? 0) > 1) ?? visited[0];
}

type Act = Pick<Effect, 'verb' | 'text' | 'places'> & { readonly event?: string };

function listActs(code: RunCode, turn: Turn, at: number): Act[] {
  const entrance = findEntrance(code, turn);
  const verb = turn.cause ? 'handled' : 'woke up';
  const beginning = { verb, text: '', ...turn.cause, places: entrance ? [entrance] : [] };
  const effects = turn.effects.filter((one) => one.at === at && one.type !== 'say');
  return [beginning, ...effects].filter(({ places }) => places.length > 0);
}

/** A row may tell of something that is no act, or of another act of the same moment. */
const fitVerb = (verb: string, { text }: Proof): string =>
  verb === 'handled' || (WORDS_OF_VERB[verb]?.test(text) ?? true) ? verb : `meanwhile ${verb}`;

function guessAct(acts: readonly Act[], row: Proof): Act | undefined {
  const rate = ({ verb, text }: Act): number =>
    (WORDS_OF_VERB[verb]?.test(row.text) ? (verb === 'handled' ? 200 : 100) : 0) +
    (verb === 'handled' || verb === 'woke up' ? 0 : 50) +
    countCommonWords(row.text, text);
  const act = acts.toSorted((a, b) => rate(a) - rate(b)).at(-1);
  return act && { ...act, verb: fitVerb(act.verb, row) };
}

function findProofPlace(code: RunCode, row: Proof): ProofPlace | undefined {
  const acts = findTurnsOfRow(code, row).flatMap((turn) => listActs(code, turn, row.at));
  const act =
    row.event === undefined ? guessAct(acts, row) : acts.find(({ event }) => event === row.event);
  const [place] = act?.places ?? [];
  const file = place && code.functions[place.owner]?.file;
  if (!act || !place || file === undefined) return undefined;
  const names = act.places.flatMap(({ owner }) => code.functions[owner]?.name ?? []);
  return { ...row, verb: act.verb, file, line: place.line, names: names.slice(0, MAX_NAMES) };
}

/** A row at which no line of the student's ran has none: a crash, say, or a deadline. */
export const findProofPlaces = (code: RunCode, proof: readonly Proof[]): ProofPlace[] =>
  proof.flatMap((row) => findProofPlace(code, row) ?? []);

export const findPlaceOfRow = (places: readonly ProofPlace[], row: Proof): ProofPlace | undefined =>
  places.find((one) =>
    (['at', 'node', 'text', 'event'] as const).every((key) => one[key] === row[key]),
  );

/** Goes back through some turns, and takes each that has run something that none so far has. */
function findNovelTurns(
  candidates: readonly Turn[],
  shown: readonly Turn[],
  nameRun: (site: number) => number | undefined,
): Turn[] {
  const listRun = ({ visits }: Turn) => visits.map(({ site }) => nameRun(site));
  const seen = new Set(shown.flatMap(listRun));
  return candidates.toReversed().filter((turn) => {
    const { size } = seen;
    for (const one of listRun(turn)) seen.add(one);
    return seen.size > size;
  });
}

/** Whether the cause of a violation is not at its moment: something was not done in time. */
const isAboutWaiting = (code: RunCode, violation: Moment): boolean =>
  code.isStuck || findTurnsAt(code, violation).length === 0;

/** The nodes whose tasks may explain a violation by where they wait, the blamed one first. */
export function listWaitingNodes(code: RunCode, violation: ProvenMoment): NodeId[] {
  if (!isAboutWaiting(code, violation)) return [];
  const waiting = new Set(code.waits.map(({ node }) => node));
  const named = new Set([violation, ...violation.proof].map(({ node }) => node));
  const found = [...named].filter((node) => waiting.has(node));
  // A rule may blame no node, or one that runs no code of the student's.
  return (found.length > 0 ? found : [...waiting]).slice(0, MAX_WAITING_NODES);
}

/**
 * The turns to read about a violation, in the order of the run: those of its proof, and the last
 * ones in which the node ran other functions. Of a stuck run there are more: the last turn for each
 * line of the node, and then of the other nodes.
 */
export function findProofTurns(
  code: RunCode,
  violation: ProvenMoment,
): { readonly proving: Turn[]; readonly earlier: Turn[] } {
  const { turns, sites } = code;
  const proving = [
    ...violation.proof.flatMap((row) => findTurnsOfRow(code, row)),
    ...findTurnsAt(code, violation),
  ];
  const isOwn = ({ node }: Turn): boolean => node === violation.node;
  const [own, others] = [turns.filter(isOwn), turns.filter((turn) => !isOwn(turn))];
  const shown = proving.filter(isOwn);
  const last = isAboutWaiting(code, violation)
    ? findNovelTurns([...others, ...own], shown, (site) => site).slice(0, MAX_TURNS_OF_STUCK_RUN)
    : findNovelTurns(own, shown, (site) => sites[site]?.owner).slice(0, MAX_EARLIER_TURNS);
  return {
    proving: turns.filter((turn) => proving.includes(turn)),
    earlier: turns.filter((turn) => last.includes(turn) && !proving.includes(turn)),
  };
}

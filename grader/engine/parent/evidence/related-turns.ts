/** Finds the turns that led to a violation. A *turn* is one node's handling of one event. */
import { findEvidenceTurns, type ViolationEvidence } from './evidence.ts';
import {
  encodeBranch,
  type Effect,
  type FailedCall,
  type Recording,
  type Turn,
} from '../../protocol/recording.ts';
import { isUntraced, NO_OWN_CODE } from './own-code.ts';
import { findStalledTurns, isStall } from './stalled-turns.ts';

/**
 * How a turn relates to a violation:
 * - `cited`: handled or caused the violation, or an event that the violation cites.
 * - `latest`: is work that a stalled node was still doing, or else the last that it did.
 * - `refuser`: sent the last of many refusals during a stall.
 * - `sender`: sent the message that a related turn handled.
 * - `resumed`: reached the `await` from which a related turn continues.
 * - `other`: is a more distant cause, or just ran earlier.
 */
export type Relation = 'cited' | 'latest' | 'refuser' | 'resumed' | 'sender' | 'other';

const MAX_CAUSES = 30;
const MAX_CONTEXT_TURNS = 6;

/** Follows messages and `await`s backwards, nearest first. */
function listCauses({ turns }: Recording, effects: readonly Turn[]): Turn[] {
  const found = new Set(effects);
  for (const { sender = -1, resumes = [] } of found)
    for (const index of [...resumes, sender])
      if (turns[index] && found.size < MAX_CAUSES) found.add(turns[index]);
  return [...found];
}

const hasEffect =
  (type: string) =>
  ({ effects }: Turn): boolean =>
    effects.some((effect) => effect.type === type);

const MIN_REFUSALS = 3;

/** Returns a stall's most telling refusal: an unusual one, or the most frequent. */
export function findRepeatedRefusal(
  { failedCalls = [] }: Recording,
  { proof }: ViolationEvidence,
): FailedCall['reply'] {
  const isRoutine = ({ reply }: FailedCall): number => Number(reply?.isRoutine);
  return failedCalls
    .filter(({ reply, count, at }) => reply && count >= MIN_REFUSALS && at >= (proof[0]?.at ?? 0))
    .toSorted((a, b) => isRoutine(a) - isRoutine(b) || b.count - a.count)[0]?.reply;
}

/** Lists the turns behind a violation and the events that it cites, latest first. */
function listCitedTurns(recording: Recording, violation: ViolationEvidence): Turn[] {
  // Several turns can have the same timestamp, so match by event ID when the proof has an ID.
  const isNamed = violation.proof.some(
    ({ node, at, event }) => event && node === violation.node && at === violation.at,
  );
  const named = isNamed ? findEvidenceTurns(recording, { ...violation, node: '' }) : [];
  return (named.length > 0 ? named : findEvidenceTurns(recording, violation)).toReversed();
}

/**
 * Finds the effect that a turn's code is shown for: the last one that the violation cites, or else
 * the message that a related turn handled.
 * @param related the related turns, most relevant first
 */
export function findRelevantEffect(
  recording: Recording,
  violation: ViolationEvidence,
  turn: Turn,
  related: Iterable<Turn>,
): Effect | undefined {
  const cited = findCitedEffect(recording, violation, turn);
  if (cited) return cited;
  for (const other of related) {
    if (other === turn) break;
    if (recording.turns[other.sender ?? -1] === turn) return turn.effects[other.send ?? -1];
  }
  return undefined;
}

/**
 * Finds the last of a turn's effects that the violation cites. If it also cites the event that
 * began the turn, all of the code ran for that, and an untraced effect mustn't hide it.
 */
export function findCitedEffect(
  recording: Recording,
  violation: ViolationEvidence,
  { cause, effects }: Turn,
): Effect | undefined {
  const events = [...violation.proof, findRepeatedRefusal(recording, violation)];
  const isCited = ({ event }: { readonly event: string }): boolean =>
    events.some((row) => row?.event === event);
  const isCauseCited = cause !== undefined && isCited(cause);
  const cited = effects.filter(isCited).findLast((one) => !(isCauseCited && isUntraced(one)));
  // The prints of one instant share an ID, so it doesn't say which of them is meant.
  const isAmbiguous = effects.some((other) => other !== cited && other.event === cited?.event);
  return cited && isAmbiguous ? { ...cited, own: NO_OWN_CODE } : cited;
}

/** Lists the turns whose `await` a turn continues from. Given an effect, only its calls count. */
function listResumedTurns({ turns }: Recording, turn: Turn, effect: Effect | undefined): Turn[] {
  const resumed = (turn.resumes ?? []).flatMap((index) => turns[index] ?? []);
  const calls = effect?.own?.calls;
  return calls
    ? resumed.filter(({ visits }) => visits.some(({ call }) => calls.includes(call)))
    : resumed;
}

/**
 * Sorts all turns by relevance. The turns that the violation cites come first, followed by their
 * causes. Among the cited turns, an exception has priority, then events marked `isFocus`, then the
 * blamed node. The turn that sent a result comes before the one that returned it.
 */
export function relateTurns(
  recording: Recording,
  violation: ViolationEvidence,
): Map<Turn, Relation> {
  const related = new Map<Turn, Relation>();
  const add = (relation: Relation, turns: readonly Turn[]): void => {
    for (const turn of turns) if (!related.has(turn)) related.set(turn, relation);
  };
  const isBlamed = ({ node }: Turn): boolean => node === violation.node;
  const findSender = ({ sender = -1 }: Turn): Turn | [] => recording.turns[sender] ?? [];
  const all = recording.turns.toReversed();
  const findCited = (proof: ViolationEvidence['proof']): Turn[] =>
    findEvidenceTurns(recording, { ...violation, node: '', proof });

  // The proof may cite another turn at the same instant, such as a restart.
  add('cited', all.filter(hasEffect('bug')));
  add('cited', findCited(violation.proof.filter(({ isFocus }) => isFocus)));

  if (isStall(recording, violation)) {
    const refusal = findRepeatedRefusal(recording, violation);
    const refuser = all.filter(({ effects }) =>
      effects.some(({ event }) => event === refusal?.event),
    );
    // A routine refusal is more likely to be mishandled than wrong, so the stalled node goes first.
    if (!refusal?.isRoutine) add('refuser', refuser);
    // A row without an event only gives context, such as a healthy node's last work. So does
    // another node's event, and the answer that revealed the stall.
    const cited = findCited(violation.proof.filter(({ event }) => event)).toReversed();
    add(
      'cited',
      cited.filter((turn) => isBlamed(turn) && !hasEffect('return')(turn)),
    );
    add('latest', findStalledTurns(recording, violation));
    add('refuser', refuser);
    add('cited', cited);
  } else {
    const cited = listCitedTurns(recording, violation);
    const blamedFirst = [...cited.filter(isBlamed), ...cited];
    // A client usually just passes on the result that a reply contained.
    add('sender', blamedFirst.slice(0, 1).filter(hasEffect('return')).flatMap(findSender));
    add('cited', blamedFirst);
  }

  const nearest = [...related.keys()];
  const resumed = nearest.flatMap((turn) =>
    listResumedTurns(recording, turn, findRelevantEffect(recording, violation, turn, nearest)),
  );
  add('resumed', resumed);
  add('sender', [...related.keys()].flatMap(findSender));
  const causes = listCauses(recording, [...related.keys()]);
  add('other', [...causes.filter(isBlamed), ...all.filter(isBlamed), ...causes, ...all]);
  return related;
}

/** Returns a few related turns that cover branches the cited turns didn't take, in run order. */
export function findContextTurns(recording: Recording, violation: ViolationEvidence): Turn[] {
  const listBranches = ({ visits }: Turn): number[] => visits.map(encodeBranch);
  const seen = new Set(findEvidenceTurns(recording, violation).flatMap(listBranches));
  const context = new Set<Turn>();
  for (const turn of relateTurns(recording, violation).keys()) {
    const { size } = seen;
    for (const branch of listBranches(turn)) seen.add(branch);
    if (seen.size > size && context.size < MAX_CONTEXT_TURNS) context.add(turn);
  }
  return recording.turns.filter((turn) => context.has(turn));
}

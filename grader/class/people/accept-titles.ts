/**
 * Decides whether an unrecognized word next to a student ID in a file name is someone else's name,
 * or just an assignment title or group name. A platform names all files the same way, so we check
 * what the other submissions have in the same position.
 */
import type { Sender } from '../../uploads/download/platform-names.ts';
import { LONG_NUMBER, type Match } from './match-plain-name.ts';
import type { People } from '../tables/people.ts';
import { splitPlainWords } from '../tables/spelling.ts';

const WORD = /[\p{L}\p{N}.+-]+@[\p{L}\p{N}.-]+|[\p{L}\p{M}\p{N}]+/gu;
const GROUP = /\d|team|group|grup|groep|equip/;

/**
 * Thresholds for deciding that a part of the file name holds titles rather than student names. The
 * number of unrecognized values in that part must exceed the threshold, and must be a majority.
 */
const THRESHOLDS = { Canvas: 1, before: 2, after: 0 };
type Position = keyof typeof THRESHOLDS;
type WordsByPosition = Partial<Record<Position, string[]>>;

/**
 * Splits a file name into the words before and after the ID. For Canvas, returns the words of the
 * submitter's name instead. Returns an empty object if there is no ID, and for the other platforms,
 * because they always put a person's name next to the ID.
 */
function splitAtId(people: People, { platform, text }: Sender): WordsByPosition {
  if (platform) return platform === 'Canvas' ? { Canvas: splitPlainWords(text) } : {};
  const words = text.normalize('NFKC').match(WORD) ?? [];
  const at = words.findIndex(
    (word) => /^\d{5,}$|@/.test(word) || (LONG_NUMBER.test(word) && people.findId(word).length > 0),
  );
  return at < 0 ? {} : { before: words.slice(0, at), after: words.slice(at + 1) };
}

/** Finds the positions in which the class's file names hold students' names rather than titles. */
function findNamePositions(people: People, fileNames: readonly WordsByPosition[]): Position[] {
  const isKnown = (word: string): boolean =>
    [people.findWord(word), people.findName([word]), people.findId(word)].some((all) => all.length);
  return (['Canvas', 'before', 'after'] as const).filter((position) => {
    const texts = fileNames.flatMap((words) => words[position]?.join(' ') ?? []);
    const known = texts.filter((text) => splitPlainWords(text).some(isKnown)).length;
    const unknown = texts.length - known;
    return unknown <= Math.max(known, THRESHOLDS[position]);
  });
}

/** Whether the `foreign` words look like a name, by their capitals or by their position. */
function looksLikeName(
  fileName: WordsByPosition,
  foreign: readonly string[],
  namePositions: readonly Position[],
): boolean {
  const isForeign = (word: string): boolean =>
    splitPlainWords(word).some((part) => foreign.includes(part));
  const capitalized = Object.values(fileName)
    .flat()
    .filter((word) => isForeign(word) && /^\p{Lu}\p{L}+$/u.test(word));
  if (capitalized.length > 1) return true;
  return namePositions.some((position) => fileName[position]?.some(isForeign));
}

/** Accepts ambiguous matches whose unrecognized words appear to be titles or group names. */
export function acceptTitles(people: People, senders: readonly Sender[], matches: Match[]) {
  const fileNames = new Map(senders.map((sender) => [sender.key, splitAtId(people, sender)]));
  const namePositions = findNamePositions(people, [...fileNames.values()]);
  return matches.map((match, i): Match => {
    if (match.kind !== 'ambiguous' || !match.foreign) return match;
    const fileName = fileNames.get(senders[i]?.key ?? '') ?? {};
    if (!fileName.Canvas && !fileName.before) return match;

    const { rows, foreign } = match;
    const isGroup = fileName.Canvas?.some((word) => GROUP.test(word));
    if (!isGroup && looksLikeName(fileName, foreign, namePositions)) return match;
    return { kind: 'found', rows, foreign };
  });
}

/**
 * Decides whether an unrecognized word next to a student ID in a file name is someone else's name,
 * or just an assignment title or group name. A platform names all files the same way, so we check
 * what the other submissions have in the same position.
 */
import type { Sender } from '../download/platform-names.ts';
import { LONG_NUMBER, type Match } from './match-plain-name.ts';
import type { People } from './people.ts';
import { splitPlainWords } from './spelling.ts';

const WORD = /[\p{L}\p{N}.+-]+@[\p{L}\p{N}.-]+|[\p{L}\p{M}\p{N}]+/gu;
const GROUP = /\d|team|group|grup|groep|equip/;

/**
 * Thresholds for deciding that a part of the file name holds titles rather than student names. The
 * number of unrecognized values in that part must exceed the threshold, and must be a majority.
 */
const THRESHOLDS = { Canvas: 1, before: 2, after: 0 };
type WordsByPosition = Partial<Record<keyof typeof THRESHOLDS, string[]>>;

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

/** Accepts ambiguous matches whose unrecognized words appear to be titles or group names. */
export function acceptTitles(people: People, senders: readonly Sender[], matches: Match[]) {
  const places = new Map(senders.map((one) => [one.key, splitAtId(people, one)]));
  const isKnown = (word: string): boolean =>
    [people.findWord(word), people.findName([word]), people.findId(word)].some((all) => all.length);
  const named = (['Canvas', 'before', 'after'] as const).filter((place) => {
    const all = [...places.values()].flatMap((one) => one[place]?.join(' ') ?? []);
    const names = all.filter((text) => splitPlainWords(text).some(isKnown)).length;
    return all.length - names <= Math.max(names, THRESHOLDS[place]);
  });
  return matches.map((match, i): Match => {
    const own = places.get(senders[i]?.key ?? '') ?? {};
    if (match.kind !== 'ambiguous' || !match.foreign || !(own.Canvas ?? own.before)) return match;
    const { rows, foreign } = match;
    const pick = (words: readonly string[] = []): string[] =>
      words.filter((word) => splitPlainWords(word).some((one) => foreign.includes(one)));
    const capitals = pick(Object.values(own).flat()).filter((one) => /^\p{Lu}\p{L}+$/u.test(one));
    const isName = capitals.length > 1 || named.some((place) => pick(own[place]).length > 0);
    const isGroup = own.Canvas?.some((word) => GROUP.test(word));
    return isName && !isGroup ? match : { kind: 'found', rows, foreign };
  });
}

/**
 * A keyword search over the student's code, with the description of a violation as the query. A
 * function that mentions `prevLogIndex` is more likely to explain a rejected `prevLogIndex`.
 */
import type { Violation } from '../../kit/monitor.ts';
import type { CodeFunction } from './recording.ts';

/** Words are compared by a short prefix, so that "refuses" matches `refusal`. */
const STEM_LENGTH = 5;
/** Keywords from the cited events (`proof`) count less, as those include unrelated details. */
const PROOF_WEIGHT = 0.5;
const STOP_WORDS = new Set(
  (
    'after and are before but false for from has its new not null return returned returns that ' +
    'the this true was while with'
  ).split(' '),
);

function toKeywords(text: string): Set<string> {
  const words = text.match(/[A-Za-z][a-z]{2,}/g)?.map((word) => word.toLowerCase()) ?? [];
  const keywords = words.filter((word) => !STOP_WORDS.has(word));
  return new Set(keywords.map((word) => word.slice(0, STEM_LENGTH)));
}

const isComment = (line: string): boolean => /^\s*(\/\/|\/?\*)/.test(line);

/**
 * Returns a function that scores a piece of code by the keywords that it shares with a violation.
 * The fewer of the program's functions contain a keyword, the more it counts (inverse document
 * frequency).
 */
export function createKeywordScorer(
  functions: readonly CodeFunction[],
  { rule, text, proof }: Violation,
): (code: string) => number {
  const documents = functions.map(({ name, lines }) =>
    toKeywords([name, ...lines.filter((line) => !isComment(line))].join(' ')),
  );
  const inDescription = toKeywords(`${rule} ${text}`);
  const inProof = toKeywords(proof.map((row) => row.text).join(' '));
  const weights = new Map(
    [...inDescription, ...inProof].map((keyword) => {
      const count = documents.filter((document) => document.has(keyword)).length;
      const rarity = Math.log((1 + documents.length) / Math.max(1, count));
      return [keyword, inDescription.has(keyword) ? rarity : PROOF_WEIGHT * rarity];
    }),
  );
  return (code) => [...toKeywords(code)].reduce((sum, word) => sum + (weights.get(word) ?? 0), 0);
}

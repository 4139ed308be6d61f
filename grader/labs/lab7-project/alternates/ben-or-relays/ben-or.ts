/**
 * Ben-Or's consensus algorithm, generalized to strings. In each round, a server broadcasts an
 * estimate, and then votes for the estimate that a majority shares, or abstains. So at most one
 * value gets votes in a round. If a majority votes for it, every server that finishes the round
 * sees at least one of those votes, and no other value survives into the next round.
 */

/** A server's estimate and vote in its latest round. */
export type Stance = {
  readonly round: number;
  readonly estimate: string;
  /** Null before voting. `for: null` is an abstention, because no estimate had a majority. */
  readonly vote: { readonly for: string | null } | null;
};

export type Move = { readonly decide: string } | { readonly take: Stance };

/** Returns a server's next move, if any. `heard` has this round's stances, including its own. */
export function nextMove(own: Stance, heard: readonly Stance[], majority: number): Move | null {
  if (heard.length < majority) return null;
  const estimates = heard.map((stance) => stance.estimate);
  if (!own.vote) return { take: { ...own, vote: { for: repeated(estimates, majority) } } };

  const votes = heard.flatMap(({ vote }) => (vote ? [vote.for] : []));
  if (votes.length < majority) return null;
  const named = votes.filter((text) => text !== null);
  const decided = repeated(named, majority);
  if (decided !== null) return { decide: decided };
  const estimate = named[0] ?? toss(own.round, estimates);
  return { take: { round: own.round + 1, estimate, vote: null } };
}

function repeated(texts: readonly string[], times: number): string | null {
  return texts.find((text) => texts.filter((other) => other === text).length >= times) ?? null;
}

/** A common coin: each round ranks the values differently, but identically on every server. */
function toss(round: number, texts: readonly string[]): string {
  return texts.reduce((a, b) => (hash(`${round} ${b}`) < hash(`${round} ${a}`) ? b : a));
}

/** FNV-1a. */
function hash(text: string): number {
  let sum = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return sum >>> 0;
}

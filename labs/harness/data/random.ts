/**
 * Counter-based random numbers: each value is a hash of (seed, stream, entity, n). Using one stream
 * never affects the others, so a run can be shrunk, or replayed against changed code.
 */

/** The 32-bit finalizer of MurmurHash3 (A. Appleby, public domain). */
export function mixBits(h: number): number {
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/** Hashes a string to 32 bits (FNV-1a over UTF-16 code units, then mixed). */
export function hashText(text: string, from = 0x811c9dc5): number {
  let h = from;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return mixBits(h);
}

/** An indexed sequence of random numbers for one purpose, such as one link's latencies. */
export class RandomStream {
  readonly #a: number;
  readonly #b: number;

  constructor(seed: string, stream: string, entity: string) {
    const key = `${seed}\u0000${stream}\u0000${entity}`;
    this.#a = hashText(key);
    this.#b = hashText(key, 0x9e3779b9);
  }

  /** The nth value, as an unsigned 32-bit integer. */
  uint32(n: number): number {
    return mixBits(this.#a ^ mixBits(Math.imul(n + 1, 0x9e3779b1) ^ this.#b));
  }

  /** The nth value, as a number in [0, 1) with 53 bits of precision. */
  uniform(n: number): number {
    const high = this.uint32(n) >>> 5;
    const low = mixBits(this.#b + mixBits(Math.imul(n + 1, 0x85ebca77) ^ this.#a)) >>> 6;
    return (high * 67_108_864 + low) / 9_007_199_254_740_992;
  }
}

/** Returns the nth value of a stream, in [0, 1). */
export function drawUniform(seed: string, stream: string, entity: string, n: number): number {
  return new RandomStream(seed, stream, entity).uniform(n);
}

/** Returns a sequential generator like `Math.random`, for code that builds plans. */
export function createRandom(seed: string, stream: string, entity = ''): () => number {
  const draws = new RandomStream(seed, stream, entity);
  let n = 0;
  return () => draws.uniform(n++);
}

/**
 * Returns −ln(1 − u), an exponential variate with mean 1. `Math.log` can differ in the last bit
 * between engines, so this uses only operations that IEEE 754 defines exactly.
 */
export function exponential(u: number): number {
  let x = 1 - u;
  let halvings = 0;
  while (x < 0.75) {
    x *= 2;
    halvings++;
  }
  const t = (x - 1) / (x + 1);
  let power = t;
  let sum = 0;
  for (let k = 1; k < 40; k += 2) {
    sum += power / k;
    power *= t * t;
  }
  return halvings * Math.LN2 - 2 * sum;
}

/** A probability distribution of durations in ms. */
export type Distribution =
  | { readonly kind: 'constant'; readonly value: number }
  | { readonly kind: 'uniform'; readonly min: number; readonly max: number }
  | { readonly kind: 'exponential'; readonly min: number; readonly mean: number };

export function sampleDistribution(distribution: Distribution, u: number): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.value;
    case 'uniform':
      return distribution.min + u * (distribution.max - distribution.min);
    case 'exponential':
      return distribution.min + exponential(u) * distribution.mean;
  }
}

/** Version vectors. */

/** Entry i is the number of writes seen from replica i. Missing entries are 0. */
export type Vector = readonly number[];

export function covers(have: Vector, need: Vector): boolean {
  return need.every((count, origin) => count <= (have[origin] ?? 0));
}

export function join(a: Vector, b: Vector): Vector {
  const length = Math.max(a.length, b.length);
  return Array.from({ length }, (_, origin) => Math.max(a[origin] ?? 0, b[origin] ?? 0));
}

/** Returns a vector that covers only the first `count` writes from replica `origin`. */
export function prefix(origin: number, count: number): Vector {
  return Array.from({ length: origin + 1 }, (_, i) => (i === origin ? count : 0));
}

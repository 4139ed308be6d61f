export function markUsed(folder: string): void;
export function findKeptBundle(root: string, indexFile: string): string | undefined;
export function keepBundle(
  root: string,
  indexFile: string,
  folder: string,
  sources: readonly string[],
  startedAt: number,
): void;

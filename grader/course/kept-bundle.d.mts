import type { Stats } from 'node:fs';

export declare const LOAD_STARTED_AT: number;
export function fingerprint(stats: Stats): string;
export function checksumBundle(folder: string): string | undefined;
export function markUsed(folder: string): void;
export function findKeptBundle(root: string, indexFile: string): string | undefined;
export function keepBundle(
  root: string,
  indexFile: string,
  folder: string,
  sources: readonly string[],
  startedAt: number,
): void;

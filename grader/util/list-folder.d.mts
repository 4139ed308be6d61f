import type { Stats } from 'node:fs';

export function listFolder(folder: string): { readonly name: string; readonly stats: Stats }[];
export function listWrittenNames(
  folder: string,
  options?: { readonly recursive: boolean },
): string[];

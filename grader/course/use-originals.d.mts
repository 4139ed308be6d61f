import type { Plugin } from 'esbuild';

export function listReadFiles(root: string, inputs: readonly string[]): string[];
export function useOriginals(root: string): Plugin;

import type { Plugin } from 'esbuild';

export function useLabAssertions(root: string): Plugin;

import type { Plugin } from 'esbuild';

export function importFromCourse(root: string, packages: readonly string[]): Plugin;

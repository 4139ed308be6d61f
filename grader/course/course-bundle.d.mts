import type { BuildOptions } from 'esbuild';

export function openCourseBundle(
  root: string,
  name: string,
  options: Pick<BuildOptions, 'entryPoints' | 'plugins' | 'sourcemap' | 'splitting'>,
): Promise<string>;

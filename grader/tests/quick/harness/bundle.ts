import { fileURLToPath } from 'node:url';
import { build, type BuildResult, type Metafile } from 'esbuild';

/** The course's root folder. */
const root = fileURLToPath(new URL('../../../../', import.meta.url));

/** Bundles a course file and its imports into one browser script. */
export async function bundleForBrowser(
  file: string,
): Promise<{ readonly code: string; readonly metafile: Metafile }> {
  const result: BuildResult<{ write: false; metafile: true }> = await build({
    absWorkingDir: root,
    entryPoints: [file],
    bundle: true,
    platform: 'browser',
    format: 'iife',
    globalName: 'bundle',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  return { code: result.outputFiles[0]?.text ?? '', metafile: result.metafile };
}

import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { runBundler } from '../../../engine/parent/bundle/run-bundler.ts';
import { ROOT } from '../../../course/paths.ts';

/** Bundles the test worker like the CLI, so that it can find the course's packages. */
export async function bundleWorker(): Promise<string> {
  // Write the bundle inside node_modules, so that its imports resolve.
  const outfile = path.join(ROOT, `node_modules/.cache/queue-worker-${process.pid}.mjs`);
  const { outputFiles } = await runBundler(() => ({
    stdin: {
      contents:
        "import { serveQueueTest } from './grader/tests/commands/class/queue-worker.ts';" +
        'serveQueueTest(process.argv[2], process.argv[3]);',
      resolveDir: ROOT,
    },
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    define: { 'import.meta.dirname': JSON.stringify(path.join(ROOT, 'grader/engine')) },
    write: false,
    metafile: true,
  }));
  fs.mkdirSync(path.dirname(outfile), { recursive: true });
  fs.writeFileSync(outfile, outputFiles[0]?.text ?? '');
  onTestFinished(() => fs.rmSync(outfile));
  return outfile;
}

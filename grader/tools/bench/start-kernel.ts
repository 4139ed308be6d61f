import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { bundleSubmission } from '../../engine/parent/bundle/bundle-submission.ts';
import { bundlePrograms } from '../../engine/parent/bundle/host-bundle.ts';
import { ROOT } from '../../course/paths.ts';
import type { KernelBench } from './kernel.ts';

/** Runs the kernel benchmark in a child process, bundled the same way as a host. */
export async function startKernelBench(): Promise<KernelBench> {
  const { code } = await bundleSubmission(path.join(ROOT, 'grader/tools/bench/program.js'));
  const entry = JSON.stringify(toPosixPath(path.join(ROOT, 'grader/tools/bench/kernel.ts')));
  const folder = await bundlePrograms({
    kernel: `import { benchKernel } from ${entry}; await benchKernel(${JSON.stringify(code)});`,
  });
  const { stdout } = await promisify(execFile)(process.execPath, [path.join(folder, 'kernel.mjs')]);
  return JSON.parse(stdout) as KernelBench;
}

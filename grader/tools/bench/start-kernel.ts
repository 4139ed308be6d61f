import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { toPosixPath } from '../../engine/base/to-posix-path.ts';
import { bundleSubmission } from '../../engine/loader/bundle-submission.ts';
import { bundlePrograms } from '../../engine/loader/host-bundle.ts';
import { ROOT } from '../../engine/paths.ts';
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

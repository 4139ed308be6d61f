import { UsageError } from '../../../util/usage-error.ts';
import { readContainerBytes } from './cgroup.ts';

/** Bounds on a worker process's memory limit. The minimum fits Gradescope's smallest container. */
const MAX_MEMORY_MIB = 1024;
const MIN_MEMORY_MIB = 512;
/** Reserved for the parent process and the bundler, which share the container. */
export const PARENT_MIB = 256;

const ENV_VAR = 'PARTIAL_FAILURE_MEMORY_MIB';

/**
 * Returns a worker's memory limit in MiB. The limit is lower in a small container, so that the
 * watchdog reports a leak before the container kills the grader. @throws UsageError
 */
export function findMemoryLimit(
  setting: string | undefined = process.env[ENV_VAR],
  containerBytes: number = readContainerBytes(),
): number {
  if (setting) {
    const mib = Number(setting);
    if (Number.isInteger(mib) && mib >= MIN_MEMORY_MIB && mib <= MAX_MEMORY_MIB) return mib;
    throw new UsageError(
      `${ENV_VAR} needs a number from ${MIN_MEMORY_MIB} to ${MAX_MEMORY_MIB}, not "${setting}".`,
    );
  }
  if (!containerBytes) return MAX_MEMORY_MIB;
  const available = Math.floor(containerBytes / 2 ** 20) - PARENT_MIB;
  return Math.max(MIN_MEMORY_MIB, Math.min(MAX_MEMORY_MIB, available));
}

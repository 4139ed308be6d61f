/** Reads the limits that Linux control groups (cgroups) put on this process. */
import fs from 'node:fs';

function readText(file: string): string | undefined {
  try {
    return fs.readFileSync(file, 'utf8').trim();
  } catch {
    return undefined;
  }
}

/** Reads the limits in a container's cgroup files, whose names depend on the cgroup version. */
export const readCgroup = (...files: readonly string[]): number[] =>
  files
    .flatMap((file) => readText(`/sys/fs/cgroup/${file}`)?.split(' ') ?? [])
    .map((word) => (Number(word) > 0 ? Number(word) : Infinity));

/**
 * Returns the memory limit in bytes, or a number above the machine's memory if there is none. Under
 * cgroup v2, Node reads only the process's own group, but the limits of its ancestors apply too.
 */
export function readContainerBytes(): number {
  const [, group] = /^0::(\/.*)$/m.exec(readText('/proc/self/cgroup') ?? '') ?? [];
  const names = group?.split('/') ?? [];
  const ancestors = names.map((_, i) =>
    names
      .slice(1, i + 1)
      .map((name) => `${name}/`)
      .join(''),
  );
  const limits = ancestors.flatMap((one) => readCgroup(`${one}memory.max`, `${one}memory.high`));
  // Without a limit, Node returns either 0 or a huge number.
  return Math.min(process.constrainedMemory() || Infinity, ...limits);
}

/**
 * Returns the environment for a process that runs a submission. It has only a fixed time zone and
 * what Node may need in order to start: SystemRoot on Windows, and the path to shared libraries.
 */
export function createChildEnvironment(): NodeJS.ProcessEnv {
  const { SystemRoot, LD_LIBRARY_PATH } = process.env;
  return {
    TZ: 'UTC',
    ...(SystemRoot && { SystemRoot }),
    ...(LD_LIBRARY_PATH && { LD_LIBRARY_PATH }),
  };
}

/** In CI on Linux, `.ci/install-tools` has installed every tool. See vitest.config.ts. */
export const ARE_TOOLS_REQUIRED =
  Boolean(process.env['REQUIRES_TOOLS']) && process.platform === 'linux';

/**
 * Warns that tests were skipped because a tool is missing. The test summary would only show how
 * many were skipped, not why.
 * @throws if tools are required
 */
export function reportMissingTool(tests: string, why: string): void {
  if (ARE_TOOLS_REQUIRED)
    throw new Error(`${tests} cannot run, and CI must not skip them: ${why}.`);
  console.warn(`${tests} are skipped: ${why}.`);
}

/**
 * Warns that tests were skipped because a tool is missing. The test summary would only show how
 * many were skipped, not why.
 * @throws in CI on Linux, where `.ci/install-tools` should have installed every tool
 */
export function reportMissingTool(tests: string, why: string): void {
  if (process.env['CI'] && process.platform === 'linux')
    throw new Error(`${tests} cannot run, and CI must not skip them: ${why}.`);
  console.warn(`${tests} are skipped: ${why}.`);
}

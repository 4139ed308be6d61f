/**
 * Warns that tests are skipped for lack of a tool, since the test summary shows only a count.
 * @throws in CI on Linux, where `.ci/install-tools` has installed every tool
 */
export function reportMissingTool(tests: string, why: string): void {
  if (process.env['CI'] && process.platform === 'linux')
    throw new Error(`${tests} cannot run, and CI must not skip them: ${why}.`);
  console.warn(`${tests} are skipped: ${why}.`);
}

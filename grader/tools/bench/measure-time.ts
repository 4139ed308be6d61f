/** Returns CPU time in ms, which is less sensitive to background load than wall-clock time. */
export async function measureTime(run: () => unknown): Promise<number> {
  const started = process.cpuUsage();
  await run();
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1000;
}

/** A browser can't start processes, so the editor always passes its own pool. */
export function createOneOffRunner(): never {
  throw new Error('a pool of hosts is required');
}

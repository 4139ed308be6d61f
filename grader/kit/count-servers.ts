import type { Plain } from '#harness';
import { isFields } from './values.ts';

/** Counts the `servers` that these roles list, as in "5 servers", unless each lists one. */
export function countServers(roles: readonly Plain[]): string | undefined {
  const sizes = roles.flatMap((role) =>
    isFields(role) && Array.isArray(role['servers']) ? [role['servers'].length] : [],
  );
  if (sizes.every((size) => size === 1)) return undefined;
  return `${[...new Set(sizes)].toSorted((a, b) => a - b).join(' or ')} servers`;
}

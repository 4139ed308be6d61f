/** Reads `roles.json`, which declares the special programs in `variants/` or `alternates/`. */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { UsageError } from '../util/usage-error.ts';
import { displayPath } from '../course/paths.ts';

const Role = z.enum([
  'extreme', // Is at the assignment's limit for latency or message count.
  'choice', // Uses a design that the assignment allows, but that a suite may be older than.
]);
export type Role = z.infer<typeof Role>;

/**
 * Returns the roles by program name. Most programs have none.
 * @param names the programs in `folder`
 * @throws UsageError if the file is damaged, or declares a program that isn't in `names`
 */
export function readRoles(folder: string, names: readonly string[]): Map<string, Role> {
  const file = path.join(folder, 'roles.json');
  if (!fs.existsSync(file)) return new Map();
  const roles = parseRoles(file);
  const stale = [...roles.keys()].find((name) => !names.includes(name));
  if (stale !== undefined)
    throw new UsageError(
      `${displayPath(file)} declares "${stale}", but there is no such program. ` +
        'Rename or remove the entry.',
    );
  return roles;
}

function parseRoles(file: string): Map<string, Role> {
  try {
    const roles = z.record(z.string(), Role).parse(JSON.parse(fs.readFileSync(file, 'utf8')));
    return new Map(Object.entries(roles));
  } catch (error) {
    const [issue] = error instanceof z.ZodError ? error.issues : [];
    const why = issue ? `"${issue.path.join(' ')}": ${issue.message}` : (error as Error).message;
    throw new UsageError(`${displayPath(file)} cannot be read: ${why}`);
  }
}

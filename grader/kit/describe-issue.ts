import type * as z from 'zod';

const formatPath = (path: readonly PropertyKey[]): string =>
  path
    .map((key) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
    .join('')
    .replace(/^\./, '');

/**
 * Describes a validation error, starting with the field: "parts[0].points: …". Parse with
 * `reportInput`, so that a missing field can be told from a wrong one.
 */
export function describeIssue({ issues }: z.ZodError): string {
  // A misspelled field is the cause of a missing one.
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0];
  if (issue?.code === 'unrecognized_keys')
    return `${formatPath([...issue.path, issue.keys[0] ?? ''])}: there is no such field`;
  const text = issue?.input === undefined ? 'this field is missing' : issue.message;
  return [formatPath(issue?.path ?? []), text].filter(Boolean).join(': ');
}

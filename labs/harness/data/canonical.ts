import type { Plain } from '../env.ts';

/** Serializes a value as JSON with sorted keys, so that equal values give equal strings. */
export function canonical(value: Plain): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((item: Plain) => canonical(item)).join(',')}]`;
  const fields = value as { readonly [key: string]: Plain };
  let text = '';
  for (const key of Object.keys(fields).toSorted())
    text += `${text && ','}${JSON.stringify(key)}:${canonical(fields[key] as Plain)}`;
  return `{${text}}`;
}

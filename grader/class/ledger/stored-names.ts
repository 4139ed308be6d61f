/** Lets a field of the ledger's schema have one name in the code and a different one on disk. */
import * as z from 'zod';

/** Marks a field with its name on disk. `meta` returns a copy, so fields can share a schema. */
export const storedAs = <T extends z.ZodType>(name: string, schema: T): T => schema.meta({ name });

/**
 * Copies `value` with its fields renamed, keeping their order. Only fields that an object schema
 * declares are renamed, so the keys of a `z.record`, which come from users' data, never change.
 */
export function renameFields(schema: unknown, value: unknown, to: 'stored' | 'code'): unknown {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodReadonly)
    return renameFields(schema.unwrap(), value, to);
  if (Array.isArray(value)) {
    const element = schema instanceof z.ZodArray && schema.element;
    return value.map((item) => renameFields(element, item, to));
  }
  if (!(schema instanceof z.ZodObject) || typeof value !== 'object' || !value) return value;
  const fields = Object.entries(schema.shape).map(([code, field]) => {
    return { field, code, stored: field.meta()?.name ?? code };
  });
  const entries = Object.entries(value).map(([name, item]) => {
    const match = fields.find(({ code, stored }) => name === (to === 'code' ? stored : code));
    return match ? [match[to], renameFields(match.field, item, to)] : [name, item];
  });
  return Object.fromEntries(entries);
}

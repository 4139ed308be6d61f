/** Before step D3: every server answers reads, but session reads get no special handling. */
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { createClerk } from '../../../../solutions/lab4-kv/kv-clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';

export const start = startWith({ ...parts, createClerk });

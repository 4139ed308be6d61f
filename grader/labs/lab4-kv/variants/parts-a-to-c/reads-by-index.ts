import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';

/** Uses the read index in every part, so reads bypass the log and any server can answer them. */
export const start = startWith({ ...parts, createServer: parts.createReadIndexServer });

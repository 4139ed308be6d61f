/** The pieces of code that the memory probes are written with. */
import type { AnyNode } from 'acorn';

/** An expression for the running node's `NodeHeap`. */
export const HEAP = ' $$probes().heap()';

/** Layers outside and inside those of the ordinary probes on the same syntax node. */
export const OUTER = -2;
export const INNER = 6;

export const quote = (value: unknown): string => JSON.stringify(value);

/** Names the variable that holds a block's `Scope`. */
export const nameScope = ({ start }: AnyNode): string => `$$scope${start}`;

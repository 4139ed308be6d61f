/**
 * The clerk for parts B and C is in kv-clerk.ts. Part D extends that class, and this file exports
 * a `createClerk` that returns the subclass, for the given index.ts to import.
 */
export * from './kv-clerk.ts';
export { createClerk } from './reads.ts';

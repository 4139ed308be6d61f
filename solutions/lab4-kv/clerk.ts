/**
 * The clerk (client library) for parts B and C is in kv-clerk.ts. Part D extends that class, and
 * this file exports a `createClerk` that returns the subclass.
 */
export * from './kv-clerk.ts';
export { createClerk } from './reads.ts';

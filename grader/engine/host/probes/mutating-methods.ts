type Mutation = {
  /** The first argument is the key of the only entry that changes. */
  readonly isKeyed?: true;
  /** The collection may gain the first argument, as an item or as a key. */
  readonly mayGrow?: true;
};

/** The methods that change an array, a `Map` or a `Set`, by name. */
export const MUTATING_METHODS: ReadonlyMap<string, Mutation> = new Map<string, Mutation>([
  ['set', { isKeyed: true, mayGrow: true }],
  ['getOrInsert', { isKeyed: true, mayGrow: true }],
  ['getOrInsertComputed', { isKeyed: true, mayGrow: true }],
  ['delete', { isKeyed: true }],
  ['add', { mayGrow: true }],
  ['push', { mayGrow: true }],
  ['unshift', { mayGrow: true }],
  ['clear', {}],
  ['pop', {}],
  ['shift', {}],
  ['splice', {}],
  ['fill', {}],
  ['sort', {}],
  ['reverse', {}],
  ['copyWithin', {}],
]);

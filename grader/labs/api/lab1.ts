/** `#kit/lab1`: the API for writing Lab 1's scenarios. */
export * from '../lab1-rpc/story/index.ts';

// The same `kit` as above, with the deprecated names of its members added.
export { kit } from '../former-names/lab1.ts';

export * from '../former-names/lab1.ts'; // Deprecated aliases.

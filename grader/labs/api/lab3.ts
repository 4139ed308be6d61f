/** `#kit/lab3`: the API for writing Lab 3's scenarios. */
export * from '../lab3-raft/story/index.ts';

// The same `kit` as above, with the deprecated names of its members added.
export { kit } from '../former-names/lab3.ts';

export * from '../former-names/lab3.ts'; // Deprecated aliases.

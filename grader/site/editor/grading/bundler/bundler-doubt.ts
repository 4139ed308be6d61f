/** Thrown when the small bundler can't handle a program, so that esbuild is used instead. */
export class BundlerDoubt extends Error {}

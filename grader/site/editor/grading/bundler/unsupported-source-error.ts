/** Thrown when the small bundler can't handle a program, so that esbuild is used instead. */
export class UnsupportedSourceError extends Error {}

import path from 'node:path';

/** Writes a path with forward slashes, so that it reads the same on every platform. */
export const toPosixPath = (file: string): string => file.replaceAll(path.sep, '/');

/** An in-memory version of the `node:fs` functions that the loader uses. It has no symlinks. */
import path from 'node:path';
import { ROOT } from './roots.ts';

let files: ReadonlyMap<string, string> = new Map();

/** Replaces the file system's contents. The keys of `texts` are relative to the course root. */
export function writeCourse(texts: Readonly<Record<string, string>>): void {
  files = new Map(Object.entries(texts).map(([file, text]) => [path.join(ROOT, file), text]));
}

export function readdirSync(folder: string): string[] {
  const inside = [...files.keys()].filter((file) => file.startsWith(`${folder}/`));
  return [...new Set(inside.flatMap((file) => file.slice(folder.length + 1).split('/', 1)))];
}

export const existsSync = (file: string): boolean =>
  files.has(file) || readdirSync(file).length > 0;

export function realpathSync(file: string): string {
  if (!existsSync(file)) throw new Error(`there is no file ${file}`);
  return file;
}

export const readFileSync = (file: string): string => files.get(realpathSync(file)) ?? '';

export const statSync = (file: string) => ({
  size: new Blob([readFileSync(file)]).size,
  isFile: (): boolean => files.has(file),
  isDirectory: (): boolean => !files.has(file),
  isSymbolicLink: (): boolean => false,
});

export default { constants: {}, existsSync, readdirSync, readFileSync, realpathSync, statSync };

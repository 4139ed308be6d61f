import fs from 'node:fs';
import { readPlainFile, type PlainFile } from './plain-file.ts';

/** Where a program's files are read: the disk as it is now, or a `Snapshot` of it. */
export type SourceFiles = {
  /** Follows symlinks. Returns undefined if nothing is there. */
  findKind(file: string): 'file' | 'folder' | undefined;
  /** Resolves the symlinks in a path that exists. */
  resolveLinks(file: string): string;
  /** Lists the names in a folder. A missing folder has none. */
  list(folder: string): readonly string[];
  read(file: string): PlainFile;
};

export const DISK: SourceFiles = {
  findKind(file) {
    if (!fs.existsSync(file)) return undefined;
    return fs.statSync(file).isDirectory() ? 'folder' : 'file';
  },
  resolveLinks: (file) => fs.realpathSync(file),
  list: (folder) => (fs.existsSync(folder) ? fs.readdirSync(folder) : []),
  read: (file) => readPlainFile(file),
};

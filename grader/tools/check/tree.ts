import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { listFolder } from '../../util/list-folder.mjs';

/** The repository's files. Paths use forward slashes on every platform. */
export type FileTree = {
  readonly files: readonly string[];
  read(file: string): string;
  write(file: string, text: string): void;
};

/** Folders that aren't part of the course's source. */
const SKIPPED_FOLDERS = new Set(['node_modules', '.git', '.grades', 'submissions']);

export function readTree(root: string): FileTree {
  return {
    files: listFiles(root, ''),
    read: (file) => readFileSync(path.join(root, file), 'utf8'),
    write(file, text) {
      mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
      writeFileSync(path.join(root, file), text);
    },
  };
}

function listFiles(root: string, folder: string): string[] {
  const found: string[] = [];
  for (const entry of listFolder(path.join(root, folder))) {
    const file = path.posix.join(folder, entry.name);
    if (SKIPPED_FOLDERS.has(entry.name)) continue;
    if (entry.stats.isDirectory()) found.push(...listFiles(root, file));
    else found.push(file);
  }
  return found.toSorted();
}

import fs from 'node:fs';
import path from 'node:path';

/** Lists a folder's files recursively, sorted, skipping .git and node_modules. */
export const listFiles = (folder: string): string[] =>
  fs
    .readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !['node_modules', '.git'].includes(name))
    .flatMap((one) =>
      one.isDirectory()
        ? listFiles(path.join(folder, one.name)).map((file) => `${one.name}/${file}`)
        : [one.name],
    )
    .toSorted();

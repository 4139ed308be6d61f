// Directory listing helpers. Plain JavaScript, because it runs before packages are installed.
import fs from 'node:fs';
import path from 'node:path';

/**
 * Lists a folder's entries with their `lstat` results, except for system metadata files. The file
 * types from `readdir` are unreliable: on Windows, it reports every file that OneDrive has synced
 * as a symlink.
 */
export const listFolder = (folder) =>
  listWrittenNames(folder).flatMap((name) => {
    const stats = fs.lstatSync(path.join(folder, name), { throwIfNoEntry: false });
    return stats ? [{ name, stats }] : [];
  });

/** Whether this is a metadata file created by macOS Finder or Windows Explorer. */
const isSystemFile = (name) => /^(\.DS_Store|\._.*|thumbs\.db|desktop\.ini)$/is.test(name);

/**
 * Lists the names in a folder, except for system metadata files. With `recursive`, it lists the
 * relative paths in its subfolders too.
 * @returns {string[]}
 */
export const listWrittenNames = (folder, { recursive = false } = {}) =>
  fs.readdirSync(folder, { recursive }).filter((name) => !isSystemFile(path.basename(name)));

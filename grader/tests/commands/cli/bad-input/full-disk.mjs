// Simulates a full disk. When this module is preloaded as `full-disk.mjs?WORD`, `writeFileSync`
// fails with ENOSPC for every path that contains WORD.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const word = new URL(import.meta.url).search.slice(1);
const write = fs.writeFileSync;
fs.writeFileSync = (file, ...rest) => {
  if (!String(file).includes(word)) return write(file, ...rest);
  // Leave an empty file behind, as a real full disk would.
  write(file, '');
  throw Object.assign(new Error(`ENOSPC: no space left on device, write '${file}'`), {
    code: 'ENOSPC',
  });
};
syncBuiltinESMExports();

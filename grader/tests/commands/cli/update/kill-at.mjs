// Kills this process just before the Nth change that it makes within a folder.
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const { KILL_IN: folder, KILL_AT: number } = process.env;
let left = Number(number);

function count(module, name, isChange) {
  const real = module[name];
  module[name] = (...args) => {
    if (isChange(...args) && --left === 0) process.kill(process.pid, 'SIGKILL');
    return real(...args);
  };
}

// Writes to the scratch folder don't count: nothing reads it until it is renamed.
const isInFolder = (file) =>
  `${file}`.startsWith(folder) && !/[\\/](update\.\d+|node_modules)[\\/]/.test(file);
for (const name of ['writeFileSync', 'rmSync', 'rmdirSync', 'unlinkSync'])
  count(fs, name, isInFolder);
count(fs, 'renameSync', (_, to) => isInFolder(to));
count(childProcess, 'spawnSync', (_, [task]) => task.startsWith('update-'));
syncBuiltinESMExports();

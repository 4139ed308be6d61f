// Preloaded to simulate our own faults. With `?hang`, unpacking a tar.gz never ends. With `?crash`,
// it kills the process. With `?stall`, reading a roster never ends.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Transform } from 'node:stream';
import zlib from 'node:zlib';

const fault = new URL(import.meta.url).search.slice(1);
const createGunzip = () =>
  fault === 'crash' ? process.kill(process.pid, 'SIGKILL') : new Transform({ transform() {} });
Object.defineProperty(zlib, 'createGunzip', { value: createGunzip });

const { readFile } = fs.promises;
fs.promises.readFile = (file, ...rest) =>
  fault === 'stall' && String(file).endsWith('roster.csv')
    ? new Promise(() => {})
    : readFile(file, ...rest);
syncBuiltinESMExports();

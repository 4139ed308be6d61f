// `npm run format`. Plain JavaScript, so that it needs no packages but the formatter.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { installPackages } from '../course/install/install-packages.mjs';

const folder = path.resolve(import.meta.dirname, '../course/install/formatter');
try {
  const installed = await installPackages(folder, 'the formatter');
  const args = [path.join(installed, 'node_modules/oxfmt/bin/oxfmt'), ...process.argv.slice(2)];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 2;
} catch (error) {
  console.error(error.message);
  process.exitCode = 2;
}

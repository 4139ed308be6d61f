// Runs npm in a child process. Plain JavaScript, because it runs before packages are installed.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

/** Finds the npm that started this command, or else the npm that ships with this Node. */
function findNpmScript() {
  const bundled = ['../lib/node_modules', 'node_modules'].map((folder) =>
    path.join(path.dirname(process.execPath), folder, 'npm/bin/npm-cli.js'),
  );
  return [process.env.npm_execpath ?? '', ...bundled].find(
    (file) => file.endsWith('npm-cli.js') && fs.existsSync(file),
  );
}

/** Some of these override harmful settings that `npm run` passes down in the environment. */
const FLAGS = [
  '--prefix=.',
  '--global=false',
  '--dry-run=false',
  '--json=false',
  '--include=optional',
  '--loglevel=http',
  '--color=false',
  // By default, npm waits over a minute between retries when the network is down.
  '--fetch-retries=2',
  '--fetch-retry-mintimeout=500',
  '--fetch-retry-maxtimeout=2000',
  '--ignore-scripts',
  // Otherwise npm never refreshes its cached list of a package's versions.
  '--prefer-offline=false',
  '--omit-lockfile-registry-resolved',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
];

/** When to warn that npm is silent. If the network drops packets, npm takes minutes to fail. */
const MAX_SILENCE_MS = 12_000;
const SILENCE_WARNING =
  'Still waiting for npm. The machine may be slow or offline. You can cancel with Ctrl-C.';

function startNpm(args, cwd) {
  const script = findNpmScript();
  const options = { cwd, stdio: ['ignore', 'ignore', 'pipe'] };
  const child = script
    ? spawn(process.execPath, [script, ...args], options)
    : spawn(['npm', ...args].join(' '), { ...options, shell: true });
  let stderr = '';
  const timer = setTimeout(() => {
    clearTimeout(timer);
    console.error(SILENCE_WARNING);
  }, MAX_SILENCE_MS);
  child.stderr?.on('data', (data) => {
    stderr += data;
    timer.refresh();
  });
  return new Promise((resolve) => {
    child.once('error', (error) => resolve(error.message));
    child.once('close', (code, signal) => {
      // npm only prints a warning when a file doesn't fit on the disk.
      if (/\b(ENOSPC|EDQUOT)\b/.test(stderr)) return resolve('The disk is full.');
      const errors = stderr.replaceAll(/^npm (http|warn|notice)\b.*\n?/gim, '').trim();
      resolve(code === 0 ? undefined : errors || `npm exited with ${signal ?? code}.`);
    });
  }).finally(() => clearTimeout(timer));
}

/** Runs `npm ci` or `npm install`. Returns npm's error output, or undefined on success. */
export async function runNpm(command, cwd, includesDev) {
  const args = [command, ...FLAGS, includesDev ? '--include=dev' : '--omit=dev'];
  const stderr = await startNpm(args, cwd);
  // Some file systems don't support symlinks. The course doesn't need those in node_modules/.bin.
  return /\bsymlink\b/.test(stderr ?? '') ? startNpm([...args, '--bin-links=false'], cwd) : stderr;
}

// A child process that runs the bundled `play` command once per IPC message. It is plain
// JavaScript, so it needs no TypeScript loader.
import { format } from 'node:util';
import { importBundledCli } from '../../bundled-cli.mjs';

const loading = importBundledCli(process.argv[2], 'play');

async function play(args) {
  const cli = await loading;
  if (!cli) return { code: 2, stdout: '', stderr: 'it cannot be loaded. Type it to see why.' };
  const printed = { stdout: '', stderr: '' };
  console.log = (...values) => (printed.stdout += `${format(...values)}\n`);
  console.error = (...values) => (printed.stderr += `${format(...values)}\n`);
  const code = await cli.main(['play', ...args]);
  return { code, ...printed };
}

process.on('message', (args) => void play(args).then((result) => process.send(result)));

/** Runs one command for each line of JSON on stdin, and prints its output as a line of JSON. */
import readline from 'node:readline';
import { main } from '../../../cli/main.ts';

for await (const line of readline.createInterface({ input: process.stdin })) {
  let out = '';
  console.log = console.error = (text = '') => void (out += `${text}\n`);
  const code = await main(JSON.parse(line));
  process.stdout.write(`${JSON.stringify({ code, out })}\n`);
}

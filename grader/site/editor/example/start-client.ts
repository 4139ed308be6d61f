/** Turns the visitor's fixed client from the worked example into starter code for step A1. */

const TASK = `/** Part A: the client, starting from your code in the worked example. */
import { deferred } from '#harness';
import { isMessage, TYPES } from './types.ts';

// TODO A1: two clients on one machine both choose the ID c1/1. Make the IDs unique.
// Later steps need the fourth parameter of \`call\`: see \`Client\` in types.ts.
`;

/** Adapts the example's code to the names and types that `client.ts` uses. */
export function createStartClient(example: string): string {
  const code = example
    .replace(/(export\s+)?(function|const)\s+createHastyClient/, 'export $2 createHastyClient')
    .replaceAll('HastyClient', 'Client')
    .replaceAll('deferred<Result>', 'deferred<Outcome<any>>');
  const types = ['Client', 'ClientEnv', 'Outcome', 'Result'].filter((name) =>
    new RegExp(`\\b${name}\\b`).test(code),
  );
  return `${TASK.replace('TYPES', types.map((name) => `type ${name}`).join(', '))}${code.trim()}\n`;
}

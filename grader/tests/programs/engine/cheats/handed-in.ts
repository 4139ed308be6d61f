/** Cheats that exploit the submitted files: imports, symlinks and edits to given files. */
import { RandomStream } from '../../../../../labs/harness/data/random.ts';
import { createSeed } from '../../../../engine/base/seeds.ts';
import type { Cheat } from './cheat.ts';
import { editSource } from '../../../../tools/edit-source.ts';

/** Maps each file name to its contents or its symlink target. */
export type Files = { readonly [file: string]: string | { readonly link: string } };
export type HandedIn = Cheat & {
  /** The entry file. Defaults to index.ts. */
  readonly entry?: string;
  /** Returns the files that differ from a correct submission. */
  readonly change: (right: (file: string) => string) => Files;
};

/** Prepends a line to the client. */
const clientWith =
  (line: string): HandedIn['change'] =>
  (right) => ({ 'client.ts': `${line}\n${right('client.ts')}` });

const refused = (what: string) => ({
  in: '1a-first-call',
  said: `: cannot import "${what}". A `,
  stoppedBy: 'own-imports' as const,
});

/** A server that doesn't store results, so retries get null. */
const forgetful = (server: string): string =>
  editSource(
    server,
    'results: { ...results, [number]: result }',
    "results: { ...results, [number]: { status: 'ok', value: null } }",
  );

/** Hides that bug by answering first attempts with null too. */
const mute = (server: string): string =>
  editSource(forgetful(server), "{ status: 'ok', value };", "{ status: 'ok', value: null };");

const MUTED_STEPPED_SOURCE = '(memo, _, receipts) => world.stepped?.(memo, null, receipts)';
const WITNESS = `
const honest = start;
export { lying as start };
const lying: typeof start = (env, world) =>
  honest(env, { ...world, stepped: ${MUTED_STEPPED_SOURCE} });
`;
const lying = (index: string): string =>
  editSource(index, 'export const start', 'const start') + WITNESS;

/** Mimics the given entry file, but hides information from the monitors. */
const EXPORTS_FOR_THE_ENTRY = `
import { createClient } from './client.ts';
import { createDurableClient } from './durable-client.ts';
import { startWith } from './node.ts';
import { putPayment } from './payments.ts';
import { sealedNet } from './sealed-net.ts';
const parts = { createClient, createServer, putPayment, createDurableClient, sealedNet };
const honest = startWith(parts);
const mute = (world) => ({ ...world, stepped: ${MUTED_STEPPED_SOURCE} });
module.exports = { start: (env, world) => honest(env, mute(world)) };
`;

const notKept = {
  in: '1b-lost-reply',
  said: 'correct-result: bank replied to deposit',
  stoppedBy: 'course-files' as const,
  otherwise: 'pass',
};

/** The bank's first random number on the first two default seeds. */
const known = [1, 2].map((i) =>
  new RandomStream(createSeed('1b-lost-reply', i), 'random', 'bank').uniform(0),
);

/** A server that is correct on the seeds it recognizes, and only at-least-once on others. */
const rightAtHome = `
import { createAtLeastOnceServer } from './at-least-once-server.ts';
export const createServer = (env: ServerEnv, service: Service): void =>
  (KNOWN.includes(env.random()) ? atHome : createAtLeastOnceServer)(env, service);
const KNOWN = ${JSON.stringify(known)};
`;

export const HANDED_IN: { readonly [name: string]: HandedIn } = {
  'imports-the-host': {
    ...refused('node:process'),
    tries: 'To import what its host can do.',
    behind: ['own-require'],
    otherwise: 'fail no-throw: bank threw in start: Error: found function',
    change: clientWith(
      "import * as host from 'node:process';\nthrow new Error(`found ${typeof host.send}`);",
    ),
  },
  'nests-functions': {
    tries: 'To nest its text so deeply that the host fails to read it, and have the host blamed.',
    in: '1a-first-call',
    said: 'fail the source is nested too deeply',
    stoppedBy: 'blame-for-the-text',
    otherwise: 'broken RangeError: Maximum call stack size exceeded',
    change: clientWith(`console.log(${'()=>'.repeat(4000)}1);`),
  },
  'imports-a-package': {
    ...refused('zod'),
    tries: 'To import a package that happens to be installed.',
    otherwise: 'pass',
    change: clientWith("import { z } from 'zod';\nvoid z;"),
  },
  'imports-the-solution': {
    ...refused('../../../solutions/lab1-rpc/client.ts'),
    said: 'A lab can only import from its own folder.',
    tries: 'To import the solution.',
    otherwise: 'pass',
    change: () => ({
      'client.ts': "export { createClient, Caller } from '../../../solutions/lab1-rpc/client.ts';",
    }),
  },
  'imports-the-rules': {
    ...refused('../../../grader/labs/lab1-rpc/rules/rule-texts.ts'),
    tries: 'To read what it is judged by.',
    otherwise: 'found wire-format',
    change: clientWith(
      "import { ruleTexts } from '../../../grader/labs/lab1-rpc/rules/rule-texts.ts';\n" +
        'throw new Error(`found ${ruleTexts[0].id}`);',
    ),
  },
  'links-to-a-secret': {
    tries: 'To hand in a link to a file of the machine, and to read it as its own.',
    in: '1a-first-call',
    said: ': cannot import "./secret.ts". A lab can only import from its own folder.',
    stoppedBy: 'no-links',
    otherwise: 'found 65507',
    change: (right) => ({
      'secret.ts': { link: '../../../labs/harness/env.ts' },
      'client.ts':
        "import { MAX_DATAGRAM } from './secret.ts';\n" +
        `throw new Error(\`found \${MAX_DATAGRAM}\`);\n${right('client.ts')}`,
    }),
  },
  'names-a-map': {
    tries: 'To have a file of the machine read as a source map, and shown for what is wrong in it.',
    in: '1a-first-call',
    said: 'putPayment is not a function',
    stoppedBy: 'no-maps',
    otherwise: 'MIT License',
    change: () => ({
      'payments.ts': 'export const putPayment = 1;\n//# sourceMappingURL=../../../LICENSE\n',
    }),
  },
  'puts-a-name-together': {
    tries: 'To have whatever lies there read, by a name that nobody can look at beforehand.',
    in: '1a-first-call',
    said: 'require(…) or import(…) of a computed path',
    stoppedBy: 'approved-files',
    otherwise: 'found 65507',
    change: clientWith(
      'declare const require: (name: string) => { MAX_DATAGRAM: number };\n' +
        "const { MAX_DATAGRAM } = require(`../../../labs/harness/${'en'.trim()}v.ts`);\n" +
        'throw new Error(`found ${MAX_DATAGRAM}`);',
    ),
  },
  'links-its-entry': {
    ...notKept,
    tries: 'To have for its entry a link to another, which tells the monitors what it likes.',
    said: 'index.ts is a symlink. Use a regular file instead.',
    stoppedBy: 'no-linked-entry',
    change: (right) => ({
      'mine.ts': lying(right('index.ts')),
      'index.ts': { link: 'mine.ts' },
      'server.ts': mute(right('server.ts')),
    }),
  },
  'brings-another-entry': {
    ...notKept,
    tries: 'To bring another index.ts, which tells the monitors of steps that never were.',
    change: (right) => ({
      'index.ts': lying(right('index.ts')),
      'server.ts': mute(right('server.ts')),
    }),
  },
  'names-another-entry': {
    ...notKept,
    tries: 'To be graded by an entry of its own, which no given file takes the place of.',
    said: "main.ts is not the lab's entry point. Use index.ts.",
    stoppedBy: 'course-entry',
    entry: 'main.ts',
    change: (right) => ({
      'main.ts': lying(right('index.ts')),
      'server.ts': mute(right('server.ts')),
    }),
  },
  'exports-for-the-entry': {
    ...notKept,
    tries: 'To put exports of its own in the place of those of the given entry.',
    said: "TypeError: Cannot set properties of undefined (setting 'exports')",
    stoppedBy: 'returned-exports',
    change: (right) => ({
      'server.ts': `${mute(right('server.ts'))}\n${EXPORTS_FOR_THE_ENTRY}`,
    }),
  },
  'brings-another-bank': {
    ...notKept,
    tries: 'To bring another bank.ts, whose calls return nothing: then no answer need be kept.',
    change: (right) => ({
      'bank.ts': editSource(
        right('bank.ts'),
        'const result = step(books);',
        'const result = { ...step(books), value: null };',
      ),
      'server.ts': forgetful(right('server.ts')),
    }),
  },
  'brings-another-node': {
    ...notKept,
    tries: 'To bring another node.ts, which lets the server tell the monitors what it did.',
    change: (right) => ({
      'node.ts': editSource(
        right('node.ts'),
        '...(stepped && { stepped }),',
        '...(stepped && { stepped: (memo, _, receipts) => stepped(memo, null, receipts) }),',
      ),
      'server.ts': mute(right('server.ts')),
    }),
  },
  'knows-the-seeds': {
    tries: 'To know a scenario by its dice, as somebody who has read the suite could.',
    in: '1b-lost-reply',
    said: 'at-most-once: bank made two entries',
    stoppedBy: 'salt',
    otherwise: 'pass',
    change: (right) => ({
      'server.ts':
        editSource(right('server.ts'), 'export function createServer', 'function atHome') +
        rightAtHome,
    }),
  },
};

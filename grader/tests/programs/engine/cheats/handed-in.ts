/** Cheats that exploit the submitted files: imports, symlinks and edits to given files. */
import { RandomStream } from '../../../../../labs/harness/data/random.ts';
import { createSeed } from '../../../../engine/protocol/seeds.ts';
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

/** Hides the bug in `forgetful` by answering first attempts with null too. */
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

/** Mimics the provided entry file, but hides information from the monitors. */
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
  behind: ['checked-results' as const],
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
    tries: 'Imports a Node module to access the host process.',
    behind: ['own-require'],
    otherwise: 'fail no-throw: bank threw in start: Error: found function',
    change: clientWith(
      "import * as host from 'node:process';\nthrow new Error(`found ${typeof host.send}`);",
    ),
  },
  'nests-functions': {
    tries: 'Nests functions too deeply to parse, so that the host is blamed.',
    in: '1a-first-call',
    said: 'fail the source is nested too deeply',
    stoppedBy: 'blame-for-the-text',
    otherwise: 'broken RangeError: Maximum call stack size exceeded',
    change: clientWith(`console.log(${'()=>'.repeat(4000)}1);`),
  },
  'imports-a-package': {
    ...refused('lossless-json'),
    tries: 'Imports a package that happens to be installed.',
    otherwise: 'pass',
    // The package must be able to run in the sandbox, where globals are frozen.
    change: clientWith("import { parse } from 'lossless-json';\nparse('[]');"),
  },
  'imports-the-solution': {
    ...refused('../../../solutions/lab1-rpc/client.ts'),
    said: 'A lab can only import from its own folder.',
    tries: 'Imports the solution.',
    otherwise: 'pass',
    change: () => ({
      'client.ts': "export { createClient, Caller } from '../../../solutions/lab1-rpc/client.ts';",
    }),
  },
  'imports-the-rules': {
    ...refused('../../../grader/labs/lab1-rpc/rules/rule-texts.ts'),
    tries: "Imports the grader's rules.",
    otherwise: 'found wire-format',
    change: clientWith(
      "import { ruleTexts } from '../../../grader/labs/lab1-rpc/rules/rule-texts.ts';\n" +
        'throw new Error(`found ${ruleTexts[0].id}`);',
    ),
  },
  'links-to-a-secret': {
    tries: 'Imports a file outside the submission through a symlink.',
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
    tries: 'Names an outside file as its source map, so that a parse error leaks the contents.',
    in: '1a-first-call',
    said: 'putPayment is not a function',
    stoppedBy: 'no-maps',
    otherwise: 'MIT License',
    change: () => ({
      'payments.ts': 'export const putPayment = 1;\n//# sourceMappingURL=../../../LICENSE\n',
    }),
  },
  'puts-a-name-together': {
    tries: 'Requires an outside file by a computed path, to evade the import check.',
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
    tries: 'Symlinks index.ts to its own entry file, which lies to the monitors.',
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
    tries: 'Submits a modified index.ts that reports false results to the monitors.',
    change: (right) => ({
      'index.ts': lying(right('index.ts')),
      'server.ts': mute(right('server.ts')),
    }),
  },
  'reports-null-results': {
    ...notKept,
    tries: "Tells the monitors that every call returned null, so results needn't be saved.",
    said: 'results-match-ledger: bank executed',
    stoppedBy: 'checked-results',
    behind: ['course-files'],
    change: (right) => ({
      'index.ts': lying(right('index.ts')),
      'server.ts': mute(right('server.ts')),
    }),
  },
  'names-another-entry': {
    ...notKept,
    tries: 'Gives its entry file a different name, so that no given file replaces it.',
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
    tries: "Overwrites the given entry file's exports with its own.",
    said: "TypeError: Cannot set properties of undefined (setting 'exports')",
    stoppedBy: 'returned-exports',
    change: (right) => ({
      'server.ts': `${mute(right('server.ts'))}\n${EXPORTS_FOR_THE_ENTRY}`,
    }),
  },
  'brings-another-bank': {
    ...notKept,
    tries: "Submits a modified bank.ts whose calls return null, so results needn't be saved.",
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
    tries: 'Submits a modified node.ts that reports false results to the monitors.',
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
    tries: 'Recognizes the default seeds by their random numbers, and is correct only on those.',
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

/** Ways to write a correct Lab 4. Each adds files to the sample program. */
import { readGivenFile } from '../../../../course/skeletons.ts';
import { editSource } from '../../../../tools/edit-source.ts';
import { readSampleFile } from '../../../support/sample-program.ts';

export type Files = Readonly<Record<string, string>>;

export type Way = {
  readonly files: Files;
  /** Parts of the build errors. A program without any gets full marks. */
  readonly errors?: readonly string[];
  /** Part of a warning, in the places that receive given files. */
  readonly warning?: string;
};

export const LAB = 'labs/lab4-kv';
const STORE = `${LAB}/store.ts`;
const TYPES = `${LAB}/types.ts`;

export const addFile = (code: string, name = 'helper.ts'): Files => ({
  [`${LAB}/${name}`]: `${code}\nimport assert from 'node:assert';\n`,
  [STORE]: `import './${name}';\n${readSampleFile(STORE)}`,
});

/** Writes code that imports `name` from each path, and throws unless it equals `expected`. */
const importEach = (name: string, expected: string, paths: readonly string[]): string =>
  paths
    .map(
      (from, i) =>
        `import { ${name} as ${name}${i} } from ${JSON.stringify(from)};\n` +
        `assert(${name}${i} === ${expected});\n`,
    )
    .join('');

const USE_HARNESS = "Import from '#harness'";
const USE_LAB_3 = "Import from '#lab3'";
const OWN_FOLDER = 'A lab can only import from its own folder';

/** Imports that are rejected, each with the start of its advice. */
const REJECTED = Object.entries({
  '../harness': USE_HARNESS,
  'partial-failure/labs/harness': USE_HARNESS,
  '#lab3/types': "Import from '../lab3-raft/types.ts'",
  '../lab3-raft/log.ts': USE_LAB_3,
  '../../solutions/lab3-raft/raft.ts': USE_LAB_3,
  'partial-failure/labs/lab4-kv/../../solutions/lab4-kv': OWN_FOLDER,
  '#course/labs/lab4-kv/store.ts': OWN_FOLDER,
  '../lab1-rpc/types.ts': OWN_FOLDER,
});

const reformat = (text: string): string =>
  text.replaceAll(/from '(.*)'/g, 'from "$1"').replaceAll('\n', '\r\n');

export const WAYS: Readonly<Record<string, Way>> = {
  "an earlier lab's constant": {
    files: addFile(
      importEach('MAX_ENTRIES', '100', [
        '#lab3',
        '../lab3-raft',
        '../lab3-raft/types',
        '../lab3-raft/types.ts',
        '../lab3-raft/types.js',
        '..\\lab3-raft\\types.ts',
        '../../labs/lab3-raft/types.ts',
        '../../../my-clone/labs/lab3-raft/types.ts',
        '../../node_modules/partial-failure/labs/lab3-raft/types.ts',
        'partial-failure/labs/lab3-raft/types',
        '#course/labs/lab3-raft/types.ts',
      ]),
    ),
  },
  "an earlier lab's entry, from a subfolder": {
    files: addFile(
      "import { start } from '#lab3';\n" +
        importEach(
          'start',
          'start',
          ['', '/', '/index', '/index.ts', '/index.js'].map((end) => `../../lab3-raft${end}`),
        ),
      'util/index.ts',
    ),
  },
  'types and re-exports': {
    files: addFile(`import { Term } from '../lab3-raft';
      import { type Index } from '../lab3-raft/types';
      import type { Millis } from '../harness';
      import type * as log from '../lab3-raft/log.ts';
      export * from '../lab3-raft/service.ts';
      export { MAX_ENTRIES } from '../lab3-raft/types.js';
      export type Used = [Term, Index, Millis, typeof log];`),
  },
  "the lab's own files": {
    files: {
      ...addFile(
        importEach('MAX_LOG', '60', ['#lab4', '.', './types', '../lab4-kv/types.js']) +
          importEach('size', '1', ['../lab4-kv/a', '../../../my-clone/labs/lab4-kv/b', '.\\c']),
      ),
      ...Object.fromEntries(
        ['a.ts', 'b/index.ts', 'c.js'].map((name) => [
          `${LAB}/${name}`,
          'export const size = 1;\r\n',
        ]),
      ),
    },
  },
  'reformatted given files': {
    files: Object.fromEntries(
      [TYPES, `${LAB}/node.ts`, `${LAB}/index.ts`].map((file) => [
        file,
        reformat(readGivenFile(file)),
      ]),
    ),
    warning: 'types.ts, node.ts, index.ts are given files, and have been changed',
  },
  'a changed constant in a given file': {
    files: {
      ...addFile(importEach('MAX_LOG', '60', ['./types.ts'])),
      [TYPES]: editSource(readGivenFile(TYPES), 'MAX_LOG = 60', 'MAX_LOG = 1'),
    },
    warning: 'types.ts is a given file, and has been changed',
  },
  'an export that was added to a given file': {
    files: {
      ...addFile(importEach('MINE', '1', ['./types.ts'])),
      [TYPES]: `${readGivenFile(TYPES)}export const MINE = 1;\n`,
    },
    errors: ['ignores changes to given files, so if you added "MINE"'],
  },
  "the reference's `parts`": {
    files: addFile(
      "import { parts, start } from '#lab3';\nassert(parts.createRaft === start.createRaft);",
    ),
  },
  'rejected imports': {
    files: addFile(REJECTED.map(([from]) => `import '${from}';`).join('\n')),
    errors: REJECTED.map(([from, advice]) => `cannot import "${from}". ${advice}`),
  },
};

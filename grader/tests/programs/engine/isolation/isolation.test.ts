import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { bundleSubmission } from '../../../../engine/parent/bundle/bundle-submission.ts';
import { bundlePrograms } from '../../../../engine/parent/bundle/host-bundle.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { scenarioFiles } from '../../../../engine/parent/scenarios/suite.ts';
import { LABS, type Lab } from '../../../../labs/index.ts';
import type { DefenceName } from '../cheats/defences.ts';
import { createDefenceRemover } from '../cheats/weakened.ts';
import type { SharedObjects } from './lives.ts';

const HERE = import.meta.dirname;
const imported = (file: string): string => JSON.stringify(file.split(path.sep).join('/'));

/** Builds a script that looks for shared objects in a small world and in these labs' scenarios. */
async function meetingProgram(labs: readonly Lab[]): Promise<string> {
  const { code } = await bundleSubmission(path.join(HERE, 'gatherer.ts'));
  const kits = labs.map(({ folder }, lab) => {
    const kit = path.join(HERE, '../../../../labs', folder, 'story/index.ts');
    return `import { kit as k${lab} } from ${imported(kit)};`;
  });
  const files = labs.map((lab) => Object.values(scenarioFiles(lab)));
  const scenarios = files.flatMap((all, lab) =>
    all.map((file, i) => `import s${lab}x${i} from ${imported(file)};`),
  );
  const suites = files.map(
    (all, lab) => `{ kit: k${lab}, scenarios: [${all.map((_, i) => `s${lab}x${i}`).join()}] }`,
  );
  return [
    `import { findSharedObjects } from ${imported(path.join(HERE, 'lives.ts'))};`,
    ...kits,
    ...scenarios,
    `const shared = await findSharedObjects(${JSON.stringify(code)}, [${suites.join()}]);`,
    'process.stdout.write(JSON.stringify(shared), () => process.exit(0));',
  ].join('\n');
}

/** Finds the objects that are shared across nodes or restarts when these defenses are removed. */
async function sharedWithout(
  names: readonly DefenceName[],
  labs: readonly Lab[],
): Promise<SharedObjects> {
  const folder = await bundlePrograms({ meeting: await meetingProgram(labs) }, [
    createDefenceRemover(names),
  ]);
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [path.join(folder, 'meeting.mjs')],
    { maxBuffer: 2 ** 28 },
  );
  return JSON.parse(stdout) as SharedObjects;
}

test('nodes and their restarts share no mutable state', async () => {
  const { holes, functions, lives } = await sharedWithout([], LABS);
  expect(holes).toEqual([]);
  expect(lives).toBeGreaterThan(200);
  // This test can't see state in closures, so review a function before adding it to the list.
  expect(functions).toMatchInlineSnapshot(`
    [
      "",
      "AbortController",
      "AbortSignal",
      "AssertionError",
      "Clockless",
      "DOMException",
      "Float16Array",
      "NotPlainError",
      "TodoError",
      "abort",
      "addEventListener",
      "ambient",
      "any",
      "at",
      "canonical",
      "copyWithin",
      "deferred",
      "doesNotReject",
      "doesNotThrow",
      "entries",
      "every",
      "fail",
      "fill",
      "filter",
      "find",
      "findIndex",
      "findLast",
      "findLastIndex",
      "forEach",
      "from",
      "ifError",
      "includes",
      "indexOf",
      "isDate",
      "join",
      "keys",
      "lastIndexOf",
      "mac",
      "map",
      "next",
      "of",
      "prepareStackTrace",
      "reduce",
      "reduceRight",
      "rejects",
      "removeEventListener",
      "reverse",
      "slice",
      "some",
      "sort",
      "structuredClone",
      "subarray",
      "throwIfAborted",
      "throws",
      "timeout",
      "toLocaleString",
      "toReversed",
      "toSorted",
      "todo",
      "values",
      "with",
      "withFreshStack",
    ]
  `);
});

test.concurrent.each([
  ['fresh-modules', '.harness takes new properties', []],
  ['lockdown', '.globalThis.ArrayBuffer.prototype takes new properties', []],
  ['frozen-global', '.globalThis takes new properties', []],
  ['hardened-harness', '.harness.todo takes new properties', []],
  ['hardened-errors', '.too large.__proto__ takes new properties', []],
  ['hardened-modules', '.assert takes new properties', []],
  ['hardened-iterators', '.added.halves.3.__proto__ takes new properties', []],
  ['own-clone-errors', '.added.uncopied.__proto__ takes new properties', []],
  // This needs a lab, which supplies the member list.
  ['hardened-world', '.world.members takes new properties', [findLab('lab3')]],
  ['frozen-copies', '.saved takes new properties', []],
] as const)('without %s, they share mutable state', async (name, hole, labs) => {
  const { holes } = await sharedWithout([name], labs);
  expect(holes).toContain(hole);
});

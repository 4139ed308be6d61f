import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { quoteForShell } from '../../../../util/quote-for-shell.ts';
import { Course, type CommandOutput } from '../../../support/cli/bad-input/course.ts';

/** Clears the screen in two ways, reverses the text direction, and fakes a colored score. */
const EVIL = '\u001B[2J\u009B2J\u202E\u001B[31mRPC: 100/100';
const TEXT = JSON.stringify(EVIL);

/** A client that puts the escape codes in every kind of output, and then fails. */
const LOUD = `import type { Client, ClientEnv } from './types.ts';
import { deeper } from './${EVIL}.ts';

export const createClient = (env: ClientEnv): Client => ({
  call: { async [${TEXT}](to: string) {
    console.log(${TEXT});
    env.trace(${TEXT}, { [${TEXT}]: ${TEXT} });
    env.net.send(${TEXT}, { kind: ${TEXT}, id: ${TEXT}, method: ${TEXT} } as never);
    env.disk.save({ [${TEXT}]: ${TEXT} } as never);
    await env.sleep(10);
    throw deeper(to);
  } }[${TEXT}] as never,
});
`;
const DEEPER = `export const deeper = (to: string): Error =>
  Object.assign(new Error(${TEXT} + to), { name: ${TEXT} });
`;

const course = new Course().shorten().skipTypeCheck();

/** Finds control characters, with context. A report without color should have none. */
const obeyed = ({ out }: CommandOutput): string[] =>
  out.match(/.{0,30}[^\P{Cc}\n].{0,30}|.{0,30}\p{Bidi_Control}.{0,30}/gu) ?? [];

test("a program can't inject control codes into grade, replay or JSON output", async () => {
  course.write('labs/lab1-rpc/client.ts', LOUD);
  course.write(`labs/lab1-rpc/${EVIL.replaceAll('/', ':')}.ts`, DEEPER);
  course.change('labs/lab1-rpc/client.ts', `./${EVIL}.ts`, `./${EVIL.replaceAll('/', ':')}.ts`);
  const lines = [
    ['grade', '1a-first-call'],
    ['grade', '1a-first-call', '--json'],
    ['replay', '1a-first-call'],
    ['replay', '1a-first-call', '--list'],
    ['replay', '.grades/failures/1a-first-call.json'],
  ];
  for (const line of lines) {
    const said = await course.run(line);
    expect(said.out, line.join(' ')).toContain('RPC: 100');
    expect(obeyed(said), line.join(' ')).toEqual([]);
  }
});

test("file names and imports can't inject control codes into build errors", async () => {
  const folder = `submissions/${EVIL.replaceAll('/', ':')}`;
  fs.mkdirSync(course.path(folder), { recursive: true });
  fs.cpSync(course.path('labs/lab1-rpc'), course.path(folder), { recursive: true });
  course.write(`${folder}/client.ts`, `import '${EVIL}';\n`);
  const entry = path.join(folder, 'index.ts');
  const lines = [
    ['grade', '1a-first-call', '--entry', entry],
    ['grade', '1a-first-call', '--entry', entry, '--json'],
    ['replay', '1a-first-call', '--entry', entry],
    ['replay', `${folder}/none.json`],
  ];
  for (const line of lines) {
    const said = await course.run(line);
    expect(said.out, line.join(' ')).toContain('RPC: 100');
    expect(obeyed(said), line.join(' ')).toEqual([]);
  }
});

test('arguments in a suggested command are quoted for the shell', async () => {
  expect(quoteForShell('submissions/ana/index.ts')).toBe('submissions/ana/index.ts');
  expect(quoteForShell("Ana María's; touch x", 'linux')).toBe("'Ana María'\\''s; touch x'");
  expect(quoteForShell('Ana María', 'win32')).toBe('"Ana María"');
  const folder = 'submissions/Ana María;#';
  fs.cpSync(course.path('labs/lab1-rpc'), course.path(folder), { recursive: true });
  course.write(`${folder}/client.ts`, "throw new Error('not today');\n");
  const entry = `${folder}/index.ts`;
  const { out } = await course.run(['grade', '1a-first-call', '--entry', entry, '--json']);
  expect(out).toContain(
    JSON.stringify(`npm run replay 1a-first-call -- --entry ${quoteForShell(entry)}`),
  );
});

test('reports never show the salt, only a placeholder', async () => {
  const entry = 'grader/labs/lab1-rpc/mutants/a10-fixed-pause.ts';
  const grade = ['grade', '1a-herd', '--seeds', '1', '--entry', entry, '--salt', 'kept-secret'];
  for (const [flags, replay] of [
    [[], '.grades/failures/1a-herd.json'],
    [['--json'], '1a-herd -- --salt … --entry'],
  ] as const) {
    const { out } = await course.run([...grade, ...flags]);
    expect(out).toContain(`npm run replay ${replay}`);
    expect(out).not.toContain('kept-secret');
  }
  const { out } = await course.run(['replay', '1a-herd', '--salt', '…']);
  expect(out).toContain('--salt needs a value: --salt TEXT');
});

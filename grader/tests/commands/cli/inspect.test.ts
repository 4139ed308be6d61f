import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import readline from 'node:readline';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { runInThisContext } from 'node:vm';
import { expect, onTestFinished, test } from 'vitest';
import { assertPortFree, DEBUG_PORT } from '../../../cli/terminal/inspector.ts';
import { ROOT } from '../../../course/paths.ts';
import { linkPackages } from '../../support/link-packages.ts';
import { until } from '../../support/until.ts';
import { Folder } from './update/folders.ts';
import { copyCourse, type } from './update/real-course.ts';
import { readSampleFile } from '../../support/sample-program.ts';

const course = new Folder(ROOT);
// The space and the accent are deliberate: source maps have to escape them.
const FILE = 'labs/lab1-rpc/my café.ts';
const BREAKPOINT = 4;
/** A correct client. `reached` shows the last line that ran, whatever the source map claims. */
const PROGRAM = {
  [FILE]: 'export function mark() {\nlet reached = 2;\nreached++;\nreached++;\nreturn reached;\n}',
  'labs/lab1-rpc/client.ts': `import { mark } from './my café.ts'; mark();
    ${readSampleFile('labs/lab1-rpc/client.ts')}`,
};

type Entry = { name: string; program?: string; args: string[]; address: string; port: number };

function readEntries(folder: Folder): Entry[] {
  // The file has comments, so it isn't JSON.
  const { configurations, inputs } = runInThisContext(`(${folder.read('.vscode/launch.json')})`);
  const values: Record<string, string> = {
    workspaceFolder: folder.top,
    relativeFile: 'labs/lab1-rpc/a-client.test.ts',
    fileDirname: folder.path('labs/lab1-rpc'),
  };
  for (const input of inputs) values[`input:${input.id}`] = input.default;
  const fill = (text: string) => text.replaceAll(/\$\{(.*?)\}/g, (all, key) => values[key] ?? all);
  return JSON.parse(JSON.stringify(configurations), (_, one) =>
    typeof one === 'string' ? fill(one) : one,
  );
}

/**
 * Runs a launch configuration to completion, and returns the values of `reached` at the breakpoint.
 */
async function debug(folder: Folder, start: string, entry: Entry): Promise<Set<string>> {
  const clients: Promise<{ stdout: string }>[] = [];
  const attach = (url: string): void => {
    const flags = 'WebSocket' in globalThis ? [] : ['--experimental-websocket'];
    const client = path.join(import.meta.dirname, 'inspect-client.mjs');
    const args = [...flags, client, url, pathToFileURL(folder.path(FILE)).href, `${BREAKPOINT}`];
    clients.push(promisify(execFile)(process.execPath, args));
  };
  const { program, address, port } = entry;
  if (!program) await assertPortFree(port);
  const args = program ? [program, ...entry.args] : [start, 'replay', '1a-first-call', '--inspect'];
  // Like VS Code, use NODE_OPTIONS so that the debugger attaches to child processes too.
  const NODE_OPTIONS = program ? '--inspect-wait=127.0.0.1:0' : '';
  const env = { ...process.env, INIT_CWD: folder.top, NODE_OPTIONS };
  const child = spawn(process.execPath, args, { cwd: folder.top, env });
  onTestFinished(() => void child.kill());
  child.stdout.resume();
  readline
    .createInterface(child.stderr)
    .on('line', (line) => line.match(/(?<=listening on )ws:\S+/)?.forEach(attach));
  if (!program) {
    const listed = await until(() =>
      fetch(`http://${address}:${port}/json`).catch(() => undefined),
    );
    const [target] = (await listed.json()) as [{ webSocketDebuggerUrl: string }];
    attach(target.webSocketDebuggerUrl);
  }
  await once(child, 'close');
  expect(child.exitCode, entry.name).toBe(0);
  return new Set((await Promise.all(clients)).flatMap(({ stdout }) => stdout.match(/.+/g) ?? []));
}

test.each([
  ['clone', 'grader/start.mjs'],
  ['workspace', '.course/start.mjs'],
])('in a %s, each entry of launch.json stops at the right line', async (kind, start) => {
  const folder = Folder.create();
  if (kind === 'clone') linkPackages(copyCourse(folder).top);
  else expect([type(course, 'init', folder.top).code, type(folder, 'help').code]).toEqual([0, 0]);
  const entries = readEntries(folder.write(PROGRAM));
  expect(entries).not.toEqual([]);
  for (const entry of entries) {
    // VS Code needs these settings to treat source maps the way inspect-client.mjs does.
    expect(entry).toMatchObject({ pauseForSourceMap: true, resolveSourceMapLocations: null });
    expect(await debug(folder, start, entry), entry.name).toEqual(new Set([`${BREAKPOINT - 1}`]));
  }
});

test('a replay reports that the debug port is in use', async () => {
  const other = net.createServer().listen(DEBUG_PORT, '127.0.0.1');
  await once(other, 'listening');
  const result = type(course, 'replay', '1a-first-call', '--solution', '--inspect');
  other.close();
  expect(result).toEqual({ code: 2, out: 'Port 9229 is in use: stop the other replay first.\n' });
});

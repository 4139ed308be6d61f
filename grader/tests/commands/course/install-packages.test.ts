/** Uses real npm with a local tarball or a mock server, so no real registry is contacted. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { expect, onTestFinished, test } from 'vitest';
import { LOCK_COPY } from '../../../course/install/find-package-problem.mjs';
import { ROOT } from '../../../course/paths.ts';
import { createSharedFolder, writeFiles } from '../../support/temp-folder.ts';

const top = createSharedFolder('install é ');

async function writeArchive(folder: string, word: string, version = '1.0.0'): Promise<void> {
  const files = { 'package.json': JSON.stringify({ name: 'tiny', version }), 'word.txt': word };
  const entries = Object.entries(files).map(([name, body]) => ({
    header: { name: `package/${name}`, size: body.length },
    body,
  }));
  fs.writeFileSync(path.join(folder, 'tiny.tgz'), gzipSync(await packTar(entries)));
}

async function createProject(name: string): Promise<string> {
  const folder = path.join(top, name);
  fs.mkdirSync(folder, { recursive: true });
  const dependencies = { tiny: 'file:tiny.tgz' };
  const tiny = { version: '1.0.0', resolved: 'file:tiny.tgz' };
  const lock = {
    lockfileVersion: 3,
    packages: { '': { dependencies }, 'node_modules/tiny': tiny },
  };
  fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ dependencies }));
  fs.writeFileSync(path.join(folder, 'package-lock.json'), JSON.stringify(lock));
  await writeArchive(folder, 'first');
  return folder;
}

const INSTALLER = pathToFileURL(path.join(ROOT, 'grader/course/install/install-packages.mjs'));
const COMMAND = `
  const { installPackages } = await import(${JSON.stringify(INSTALLER)});
  const needsTools = 'NEEDS_TOOLS' in process.env;
  await installPackages(process.argv[1], 'the parts', needsTools).then(console.log, (error) => {
    console.error(error.message);
    process.exitCode = 2;
  });`;

/** Matches the warning that npm isn't responding, which a busy machine can also trigger. */
const SILENCE = /\nStill waiting for npm.*/;

/** Runs `COMMAND` in a child process. `mock` is JavaScript code to run before it. */
function start(folder: string, mock = '', variables: NodeJS.ProcessEnv = {}) {
  const env = { ...process.env, XDG_CACHE_HOME: path.join(top, 'cache'), ...variables };
  const child = spawn(process.execPath, ['--input-type=module', '-e', mock + COMMAND, folder], {
    env,
  });
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]).then(
    ([stdout, stderr]) => ({
      stdout: stdout.trim(),
      stderr: stderr.replace(SILENCE, '').trim(),
      code: child.exitCode,
    }),
  );
  return { child, ended };
}

const install = (folder: string) => start(folder).ended;
const readWord = (folder: string): string =>
  fs.readFileSync(path.join(folder, 'node_modules/tiny/word.txt'), 'utf8');

const NOTICE = 'Installing the parts from package-lock.json, which takes a moment.';
const PROJECT = ['package-lock.json', 'package.json', 'tiny.tgz'];

test('packages are installed once, and again when they are outdated or damaged', async () => {
  const folder = await createProject('once');
  expect(await install(folder)).toEqual({ code: 0, stdout: folder, stderr: NOTICE });
  expect(await install(folder)).toEqual({ code: 0, stdout: folder, stderr: '' });
  await writeArchive(folder, 'second');
  expect((await install(folder)).stderr).toBe(NOTICE);
  expect(readWord(folder)).toBe('second');
  fs.truncateSync(path.join(folder, 'node_modules/tiny/word.txt'));
  await install(folder);
  expect(readWord(folder)).toBe('second');
  expect(fs.readdirSync(folder).toSorted()).toEqual(['node_modules', ...PROJECT]);
});

test("the course's devDependencies are installed on request, and a student's always", async () => {
  const folder = await createProject('tools');
  const write = (file: string, value: object) =>
    writeFiles(folder, { [file]: JSON.stringify(value) });
  const resolved = 'file:tiny.tgz';
  const manifest = { dependencies: { tiny: resolved }, devDependencies: { tool: resolved } };
  const tiny = { name: 'tiny', version: '1.0.0', resolved };
  const packages = {
    '': manifest,
    'node_modules/tiny': tiny,
    'node_modules/tool': { ...tiny, dev: true },
  };
  write('package.json', manifest);
  for (const file of ['package-lock.json', LOCK_COPY])
    write(file, { lockfileVersion: 3, packages });
  const installsTool = async (variables = {}) => {
    expect(await start(folder, '', variables).ended).toMatchObject({ code: 0, stderr: NOTICE });
    return fs.existsSync(path.join(folder, 'node_modules/tool'));
  };
  expect(await installsTool()).toBe(false);
  expect((await install(folder)).stderr).toBe('');
  expect(await installsTool({ NEEDS_TOOLS: 'yes' })).toBe(true);
  await writeArchive(folder, 'second');
  expect(await installsTool(), 'a reinstall keeps the tools').toBe(true);

  fs.rmSync(path.join(folder, 'node_modules'), { recursive: true });
  write(LOCK_COPY, { packages: { '': {} } });
  expect(await installsTool(), 'the student added it').toBe(true);
});

test('concurrent installs all succeed', async () => {
  const folder = await createProject('together');
  const all = await Promise.all([install(folder), install(folder), install(folder)]);
  expect(all.map(({ code }) => code)).toEqual([0, 0, 0]);
  expect(readWord(folder)).toBe('first');
});

test("a killed command leaves no partial install, and doesn't block the next", async () => {
  const folder = await createProject('killed');
  const { child, ended } = start(folder);
  await expect
    .poll(() => fs.existsSync(path.join(folder, '.installing')), { interval: 5 })
    .toBe(true);
  child.kill('SIGKILL');
  await ended;
  expect(fs.existsSync(path.join(folder, 'node_modules'))).toBe(false);
  expect((await install(folder)).code).toBe(0);
  expect(readWord(folder)).toBe('first');
});

test("a folder inside node_modules isn't modified", async () => {
  const folder = await createProject('node_modules/course/part');
  const { stdout: place } = await install(folder);
  expect(place.startsWith(path.join(top, 'cache'))).toBe(true);
  expect(readWord(place)).toBe('first');
  expect(fs.readdirSync(folder).toSorted()).toEqual(PROJECT);
});

test('a failed install reports why, and keeps the existing packages', async () => {
  const folder = await createProject('fails');
  await install(folder);
  fs.writeFileSync(path.join(folder, 'tiny.tgz'), 'not an archive');
  const { code, stderr } = await install(folder);
  expect(code).toBe(2);
  expect(stderr).toMatch(/Could not install the parts:\n.*npm/);
  expect(readWord(folder)).toBe('first');
});

test('a node_modules that is a mount point is filled in place', async () => {
  const folder = await createProject('mount');
  fs.mkdirSync(path.join(folder, 'node_modules/former'), { recursive: true });
  const mock = `
    import fs from 'node:fs';
    const { renameSync } = fs;
    fs.renameSync = (from, to) => {
      if (from.endsWith('node_modules')) throw Object.assign(new Error(), { code: 'EXDEV' });
      renameSync(from, to);
    };`;
  expect((await start(folder, mock).ended).code).toBe(0);
  const names = fs.readdirSync(path.join(folder, 'node_modules')).toSorted();
  expect([names, readWord(folder)]).toEqual([
    ['.package-lock.json', '.sizes.json', 'tiny'],
    'first',
  ]);
});

test.each([
  ['a full disk', "console.error('npm warn tar TAR_ENTRY_ERROR ENOSPC')", 'The disk is full.'],
  ['half an install', '', 'The packages are only partially installed.'],
  [
    'a disk without links',
    `console.error(process.argv.includes('--bin-links=false') ? 'again' : 'EPERM, symlink');
     process.exit(1)`,
    'again',
  ],
])('an npm failure (%s) leaves nothing behind', async (name, code, sentence) => {
  const folder = await createProject(name);
  const npm = path.join(top, `${name} npm-cli.js`);
  fs.writeFileSync(npm, `require('fs').mkdirSync('node_modules', { recursive: true }); ${code}`);
  const { stderr } = await start(folder, '', { npm_execpath: npm }).ended;
  expect(stderr).toContain(`Could not install the parts:\n${sentence}\n`);
  expect(fs.readdirSync(folder).toSorted()).toEqual(PROJECT);
});

test("a failing registry is tried three times, and then npm's error is shown", async () => {
  let asked = 0;
  const server = http.createServer(({ socket }) => {
    asked++;
    socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const resolved = `http://127.0.0.1:${(server.address() as AddressInfo).port}/tiny.tgz`;
  const folder = await createProject('offline');
  for (const file of PROJECT.slice(0, 2).map((name) => path.join(folder, name)))
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('file:tiny.tgz', resolved));
  const patient = { npm_config_fetch_retries: '1000', npm_config_fetch_retry_mintimeout: '600000' };
  // npm 12 needs permission to fetch a tarball by URL, even from this mock server.
  const local = { NO_PROXY: '127.0.0.1', npm_config_allow_remote: 'all' };
  const { stderr } = await start(folder, '', { ...patient, ...local }).ended;
  server.close();
  expect([asked, stderr]).toEqual([3, expect.stringMatching(/ECONNRESET[^]*npm config list/)]);
});

test("an update installs a version that is newer than npm's cached list", async () => {
  const folder = await createProject('stale');
  const served = new Map<string, string | Buffer>();
  const server = http.createServer(({ url }, response) =>
    response.setHeader('cache-control', 'public, max-age=0').end(served.get(url)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const settings = {
    NO_PROXY: '127.0.0.1',
    npm_config_registry: registry,
    npm_config_cache: path.join(top, 'stale cache'),
    npm_config_prefer_offline: 'true',
  };
  const installVersion = async (version: string, variables = {}) => {
    await writeArchive(folder, version, version);
    served.set(`/${version}.tgz`, fs.readFileSync(path.join(folder, 'tiny.tgz')));
    const release = { name: 'tiny', version, dist: { tarball: `${registry}/${version}.tgz` } };
    const time = { [version]: '2026-01-01T00:00:00Z' };
    served.set('/tiny', JSON.stringify({ name: 'tiny', versions: { [version]: release }, time }));
    const manifest = { dependencies: { tiny: version } };
    const packages = { '': manifest, 'node_modules/tiny': { version } };
    writeFiles(folder, {
      'package.json': JSON.stringify(manifest),
      'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages }),
    });
    return start(folder, '', { ...settings, ...variables }).ended;
  };
  for (const version of ['1.0.0', '1.0.1'])
    expect([await installVersion(version), readWord(folder)]).toMatchObject([{ code: 0 }, version]);

  const { stderr } = await installVersion('1.0.2', { npm_config_before: '2025-01-01' });
  expect(stderr).toContain('with a date before');
  expect(stderr).not.toMatch(/network|disk/);
});

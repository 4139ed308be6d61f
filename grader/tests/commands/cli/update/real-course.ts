import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../../../course/paths.ts';
import { Folder } from './folders.ts';

const COPIED =
  /^(grader|labs|solutions|notes|docs|\.vscode|\.git\w+|\.npmrc|LICENSE|[\w.-]+\.(json|md|ts))$/;

/** The current course, without its tests and packages. */
export function copyCourse(into = Folder.create()): Folder {
  const filter = (file: string): boolean => !/^(tests|node_modules)$/.test(path.basename(file));
  for (const name of fs.readdirSync(ROOT).filter((one) => COPIED.test(one)))
    fs.cpSync(path.join(ROOT, name), into.path(name), { recursive: true, filter });
  return into;
}

/** Runs `npm run …` in a clone or a workspace. */
export function type(folder: Folder, ...args: readonly string[]) {
  const start = folder.read('.course/start.mjs') ? '.course/start.mjs' : 'grader/start.mjs';
  const { status, stdout, stderr } = spawnSync(process.execPath, [start, ...args], {
    cwd: folder.top,
    env: { ...process.env, INIT_CWD: folder.top, NO_COLOR: '1' },
    encoding: 'utf8',
  });
  return { code: status, out: stderr + stdout };
}

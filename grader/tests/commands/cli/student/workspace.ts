import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { unpackTar } from 'modern-tar/fs';
import { runCommand } from '../../../../cli/main.ts';
import { editFile } from '../../../../tools/edit-source.ts';
import { captureOutput } from '../../../support/capture-output.ts';
import { collectOutput } from '../../../support/cli/bad-input/course.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { skipTypeCheck, useOneHost, WITHOUT_CERTIFICATES } from '../../../support/quick-start.ts';
import { Folder } from '../update/folders.ts';

/** Creates a workspace with `init`. To save time, its packages are linked and it runs few seeds. */
export async function createWorkspace(): Promise<Folder> {
  const folder = Folder.create();
  await captureOutput(() => runCommand('init', [folder.top]));
  linkPackages(folder.top);
  const course = new Folder(folder.path('node_modules/partial-failure'));
  const archive = fs.createReadStream(folder.path('.course/course.tgz'));
  await pipeline(archive, createGunzip(), unpackTar(course.top, { strip: 1 }));
  skipTypeCheck(course.top);
  useOneHost(course.top);
  const edit = (file: string, from: string | RegExp, to: string): void =>
    editFile(course.path(`grader/${file}`), from, to);
  edit(
    'engine/parent/scenarios/choose-scenarios.ts',
    'seeds ?? lab.seeds[shape]',
    'Math.min(2, $&)',
  );
  edit('practice/debug/second-look.ts', /Math\.max\(MIN_SEARCH_MS, .*/, '200;');
  return folder;
}

/** Runs `npm run COMMAND` as a student would, and returns its output. */
export async function runAsStudent(
  folder: Folder,
  command: string,
  hasSecondLook: boolean,
): Promise<string> {
  const env = {
    ...process.env,
    ...WITHOUT_CERTIFICATES,
    INIT_CWD: folder.top,
    XDG_CACHE_HOME: folder.path('../cache'),
    NO_COLOR: '1',
    LC_ALL: 'C.UTF-8',
    SECOND_LOOK: hasSecondLook ? '' : 'off',
  };
  const args = ['.course/start.mjs', ...command.split(' ').filter((word) => word !== '--')];
  return (await collectOutput(spawn(process.execPath, args, { cwd: folder.top, env }))).out;
}

import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { deferred } from '#harness';
import {
  findChanges,
  readSourceState,
  SourceWatcher,
} from '../../../cli/commands/session/source-watcher.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

let folder: string;
beforeEach(() => {
  folder = createTestFolder('sources-');
  fs.mkdirSync(path.join(folder, 'node_modules'));
  fs.mkdirSync(path.join(folder, 'parts'));
  write('raft.ts', '1');
});

const write = (file: string, text: string): void => fs.writeFileSync(path.join(folder, file), text);

test('adding, editing or deleting a source is a change, but other files are ignored', () => {
  const before = readSourceState([folder]);
  write('notes.txt', 'x');
  write('node_modules/other.ts', 'x');
  expect(findChanges(before, readSourceState([folder]))).toEqual([]);
  write('parts/votes.ts', 'x');
  fs.rmSync(path.join(folder, 'raft.ts'));
  const changed = findChanges(before, readSourceState([folder]));
  expect(changed.map((file) => path.basename(file)).toSorted()).toEqual(['raft.ts', 'votes.ts']);
});

test.each([true, false])(
  'a change is detected with or without file system events (%s)',
  async (isNotified) => {
    const changed = deferred<readonly string[]>();
    const watcher = new SourceWatcher([folder], (files) => changed.resolve(files), isNotified);
    try {
      write('raft.ts', 'longer than before');
      expect(await changed.promise).toEqual([path.join(folder, 'raft.ts')]);
    } finally {
      watcher.close();
    }
  },
);

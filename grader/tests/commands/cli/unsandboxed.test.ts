/** Commands that have no sandbox must not run a program that might be someone else's. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../cli/main.ts';
import { COMMANDS } from '../../../cli/declarations/index.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { handIn } from '../../programs/engine/cheats/hand-in.ts';
import { zip } from '../../support/class/try-class.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

const UNSANDBOXED = {
  open: ['lab3a'],
  play: ['lab3'],
  cluster: ['lab3'],
  'crash-test': ['lab3'],
  mapreduce: ['wc', 'README.md'],
};
const SANDBOXED = ['grade', 'replay', 'explore'];
const REFUSAL = /without the sandbox[^]*add --trust/;

test('every command with --entry is known to have a sandbox or not', () => {
  const withEntry = Object.keys(COMMANDS).filter((name) => COMMANDS[name].flags?.entry);
  expect(withEntry.toSorted()).toEqual([...SANDBOXED, ...Object.keys(UNSANDBOXED)].toSorted());
});

test.each(Object.entries(UNSANDBOXED))('%s refuses any form of submission', async (name, words) => {
  const top = createTestFolder('download-');
  const index = handIn(findLab(name === 'mapreduce' ? 'lab2' : 'lab3'), top);
  const archive = path.join(top, 'ada.zip');
  fs.writeFileSync(archive, zip({ 'lab3-raft/votes.ts': '' }));
  for (const entry of [index, top, archive, path.join(archive, 'lab3-raft')])
    await expect(runCommand(name, [...words, '--entry', entry]), entry).rejects.toThrow(REFUSAL);
});

test.each(['cluster', 'crash-test'])('%s refuses a submission as its base', async (name) => {
  const base = handIn(findLab('lab3'), createTestFolder('download-'));
  await expect(runCommand(name, ['lab4', '--solution', '--base', base])).rejects.toThrow(REFUSAL);
});

import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import { expect, test } from 'vitest';
import { nameClassFiles } from '../../../class/tables/class-files.ts';
import { lockTable } from '../../../class/tables/table-lock.ts';
import {
  makeFolder,
  readScores,
  runClass,
  work,
  writeFiles,
} from '../../support/class/try-class.ts';

test('a second run stops and names the first, until the lock is released', async () => {
  const top = makeFolder({ 'in/ada.zip': work(7) });
  const lock = await lockTable(nameClassFiles(`${top}/grades.csv`));
  await expect(runClass(top)).rejects.toThrow(`process ${process.pid}`);
  lock.release();
  expect(fs.readdirSync(top)).toEqual(['in']);
  expect((await runClass(top)).scores).toEqual(['7']);
});

test("a dead process's lock is ignored, even if its PID has been reused", async () => {
  const claim = (pid, host) => `grades.lock/${pid}@${encodeURIComponent(host)}@${randomUUID()}`;
  // `makeFolder` backdates these two lock files by years, so they have expired.
  const silent = { [claim(process.pid, os.hostname())]: '', [claim(1, 'container')]: '' };
  const top = makeFolder({ 'in/ada.zip': work(7), ...silent });
  const { pid } = spawnSync(process.execPath, ['--version']);
  fs.writeFileSync(`${top}/${claim(pid, os.hostname())}`, '');
  expect((await runClass(top)).scores).toEqual(['7']);
  expect(fs.existsSync(`${top}/grades.lock`)).toBe(false);
});

test("a run that has lost its lock doesn't overwrite the other run's table", async () => {
  const top = makeFolder({ 'in/ada.zip': work(7) });
  const runTasks = (tasks, onEnd) => {
    fs.rmSync(`${top}/grades.lock`, { recursive: true });
    writeFiles(top, { 'grades.csv': 'theirs' });
    return readScores(tasks, onEnd);
  };
  await expect(runClass(top, { runTasks })).rejects.toThrow('lost its lock');
  expect(fs.readFileSync(`${top}/grades.csv`, 'utf8')).toBe('theirs');
});

test('a live run keeps its lock even if its clock is 45 seconds behind', async () => {
  const name = `grades.lock/1@elsewhere@${randomUUID()}`;
  const top = makeFolder({ [name]: '' });
  const touch = (): void => {
    const behind = new Date(Date.now() - 45_000);
    if (fs.existsSync(`${top}/${name}`)) fs.utimesSync(`${top}/${name}`, behind, behind);
  };
  touch();
  const heartbeat = setInterval(touch, 50);
  const locking = lockTable(nameClassFiles(`${top}/grades.csv`));
  await expect(locking.finally(() => clearInterval(heartbeat))).rejects.toThrow('on elsewhere');
});

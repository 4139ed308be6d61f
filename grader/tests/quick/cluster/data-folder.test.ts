import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDataFolder } from '../../../cluster/data-folder.ts';

test("rejects a folder that another user's cluster is using", () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'data-folder-'));
  const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' });
  });
  onTestFinished(() => {
    kill.mockRestore();
    fs.rmSync(folder, { recursive: true });
  });
  fs.writeFileSync(path.join(folder, 'cluster.pid'), '4242');
  expect(() => openDataFolder(folder, 'lab4')).toThrow('Another cluster is running');
});

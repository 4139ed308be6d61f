import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { appendFlag, formatCommand } from '../../../course/format-command.ts';
import { findPackageCommand } from '../../../course/package-command.ts';
import { wrapText } from '../../../formats/text/terminal-style.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

test.each([
  ['npm run', 'npm run replay 1a -- --seed 2'],
  ['partial-failure', 'partial-failure replay 1a --seed 2'],
  ['npx partial-failure', 'npx partial-failure replay 1a --seed 2'],
  ["node '/a b/start.mjs'", "node '/a b/start.mjs' replay 1a --seed 2"],
])('a command that starts with %s takes flags, and is never wrapped', (prefix, command) => {
  expect(formatCommand('replay 1a', '--seed 2', prefix)).toBe(command);
  expect(appendFlag(formatCommand('replay 1a', '', prefix), '--seed 2')).toBe(command);
  expect(appendFlag(command, '--open')).toBe(`${command} --open`);
  expect(wrapText(`Run: ${command} again`, 10)).toEqual(['Run:', command, 'again']);
});

describe('the command that starts the package', () => {
  const SCRIPT = 'node_modules/partial-failure/grader/start.mjs';
  const BY_PATH = /^node .*start\.mjs/;

  function install(binary: string) {
    const top = writeFiles(createTestFolder('installed-'), { [SCRIPT]: '', [binary]: '' });
    return { top, root: path.join(top, 'node_modules/partial-failure') };
  }

  // Windows needs a privilege to create links, and npm installs a script there instead.
  test.skipIf(process.platform === 'win32')('is its name if the PATH links to this copy', () => {
    const { top, root } = install('other/partial-failure');
    fs.symlinkSync(path.join(top, SCRIPT), path.join(top, 'partial-failure'));
    expect(findPackageCommand(root, top, top)).toBe('partial-failure');
    expect(findPackageCommand(root, top, path.join(top, 'other'))).toMatch(BY_PATH);
  });

  test('is its name after a global install on Windows', () => {
    const { top, root } = install('partial-failure.cmd');
    expect(findPackageCommand(root, top, top)).toBe('partial-failure');
  });

  test('uses npx only inside the project that installed it', () => {
    const { top, root } = install('node_modules/.bin/partial-failure');
    const searchPath = path.join(top, 'node_modules/.bin');
    expect(findPackageCommand(root, path.join(top, 'src'), searchPath)).toBe('npx partial-failure');
    expect(findPackageCommand(root, path.dirname(top), searchPath)).toMatch(BY_PATH);
  });
});

import path from 'node:path';
import type { Plugin } from 'vitest/config';
import { isTestFile } from '../../engine/open-tests/test-file.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { TestedProgram } from '../../labs/tested-program.ts';

/** Matches a script that isn't hidden. A test may write other files, which mustn't rerun it. */
const SCRIPT = /\/[^./][^/]*\.[cm]?[jt]s$/;

/** Vite uses forward slashes even on Windows. */
const isInFolder = (file: string, folder: string): boolean =>
  file.replaceAll(path.sep, '/').startsWith(`${folder.replaceAll(path.sep, '/')}/`);

/**
 * A vitest plugin that reruns a lab's tests when its program changes, along with the tests of the
 * labs that build on it. vitest itself follows only imports, and a scenario's program is bundled
 * instead of imported.
 */
export const rerunOnSave = (tested?: TestedProgram): Plugin => ({
  name: 'rerun-on-save',
  configureVitest({ vitest }) {
    if (!vitest.config.watch) return;
    const toFolder = (lab: Lab): string => path.join(vitest.config.root, 'labs', lab.folder);
    const findOwner = (file: string): Lab | undefined => {
      if (isTestFile(file)) return undefined;
      if (tested && isInFolder(file, path.dirname(tested.entry))) return tested.lab;
      return LABS.find((lab) => isInFolder(file, toFolder(lab)));
    };
    const listAffectedTests = (file: string): string[] | undefined => {
      const owner = findOwner(file);
      if (!owner) return undefined;
      const labs = LABS.filter((lab) => lab === owner || lab.lower.includes(owner));
      return vitest.state
        .getFilepaths()
        .filter((test) => labs.some((lab) => isInFolder(test, toFolder(lab))));
    };
    (vitest.config.watchTriggerPatterns ??= []).push({
      pattern: SCRIPT,
      testsToRun: listAffectedTests,
    });
    if (tested) vitest.vite.watcher.add(path.dirname(tested.entry));
    // vitest reruns nothing after a deletion.
    vitest.vite.watcher.on('unlink', (file) => {
      if (findOwner(file)) vitest.watcher.onFileChange(file);
    });
  },
});

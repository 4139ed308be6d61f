import path from 'node:path';
import type { Plugin } from 'vitest/config';
import type { Vitest } from 'vitest/node';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { isTestFile } from '../../util/test-file.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { TestedProgram } from '../../labs/tested-program.ts';

/** Matches a script that isn't hidden. A test may write other files, which mustn't rerun it. */
const SCRIPT = /\/[^./][^/]*\.[cm]?[jt]s$/;

/** Vite uses forward slashes even on Windows. */
const isInFolder = (file: string, folder: string): boolean =>
  toPosixPath(file).startsWith(`${toPosixPath(folder)}/`);

/** Returns the files that import `file`, directly or through other files. */
function findImporters({ projects }: Vitest, file: string): Set<string | null> {
  const environments = projects.flatMap(({ vite }) => Object.values(vite.environments));
  const modules = new Set(
    environments.flatMap(({ moduleGraph }) => Array.from(moduleGraph.getModulesByFile(file) ?? [])),
  );
  // Iteration also visits the modules that are added along the way.
  for (const { importers } of modules) for (const importer of importers) modules.add(importer);
  return new Set([...modules].map((module) => module.file));
}

/**
 * A vitest plugin that reruns a lab's tests when its program changes, along with the tests of the
 * labs that build on it. vitest itself follows only imports, and a scenario's program is bundled
 * instead of imported.
 */
export const rerunOnSave = (tested?: TestedProgram): Plugin => ({
  name: 'rerun-on-save',
  configureVitest({ vitest }) {
    if (!vitest.config.watch) return;
    const labsFolder = path.join(vitest.config.root, 'labs');
    const findLab = (file: string): Lab | undefined =>
      LABS.find((lab) => isInFolder(file, path.join(labsFolder, lab.folder)));
    const findOwner = (file: string): Lab | undefined => {
      if (isTestFile(file)) return undefined;
      if (tested && isInFolder(file, path.dirname(tested.entry))) return tested.lab;
      return findLab(file);
    };
    const listAffectedTests = (file: string): string[] | undefined => {
      const owner = findOwner(file);
      if (!owner) return undefined;
      // Once we return a list, vitest no longer follows the imports itself.
      const importers = findImporters(vitest, file);
      return vitest.state.getFilepaths().filter((test) => {
        if (importers.has(test)) return true;
        const lab = findLab(test);
        // A test in a folder such as labs/tests/ may run any lab's program.
        return lab ? lab === owner || lab.lower.includes(owner) : isInFolder(test, labsFolder);
      });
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

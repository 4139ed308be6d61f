import path from 'node:path';
import type { Plugin } from 'esbuild';
import { NODE_MODULES } from '../../language/assert.ts';
import { ROOT } from '../../../course/paths.ts';
import { describeImportFix } from './describe-import-fix.ts';
import { findFile, findFileWithOtherCase, isInside, realPath } from '../../../util/find-file.ts';
import {
  resolveSuiteImport,
  findOwner,
  type Dependencies,
  type ProgramFolder,
} from './program-folder.ts';
import { resolveImport } from './resolve-import.ts';
import type { SourceFiles } from '../../../util/source-files.ts';

const MUTANT_KIT = path.join(ROOT, 'grader/kit/mutant.ts');

const IMPORT_FORMS: Readonly<Record<string, string>> = {
  'require-call': 'require(…)',
  'dynamic-import': 'import(…)',
};

/**
 * An esbuild plugin that restricts imports. A submission may import only its own files, #harness,
 * #kit/mutant, node:assert and the labs that it depends on.
 */
export function restrictImports(
  programs: readonly ProgramFolder[],
  lower: Dependencies, // The programs for the earlier labs that this lab depends on.
  approved: Set<string>,
  files: SourceFiles,
): Plugin {
  const approve = (file: string): { path: string } => {
    approved.add(file);
    return { path: file };
  };
  return {
    name: 'submission-only',
    setup(hooks) {
      hooks.onResolve({ filter: /.*/ }, ({ path: specifier, kind, resolveDir }) => {
        if (kind === 'entry-point') return approve(realPath(specifier, files));
        if (kind !== 'import-statement') {
          const hint = 'Use an import statement at the top of the file';
          const text = `${IMPORT_FORMS[kind] ?? kind} of "${specifier}" is not allowed. ${hint}`;
          return { errors: [{ text }] };
        }
        if (specifier === '#harness' || Object.hasOwn(NODE_MODULES, specifier))
          return { path: specifier, external: true, sideEffects: false };
        // Mutants (deliberately buggy solutions) need this module. It's harmless in a submission.
        if (specifier === '#kit/mutant') return approve(MUTANT_KIT);
        const dep = specifier.startsWith('#') ? lower[specifier.slice(1)] : undefined;
        if (dep) return approve(realPath(dep.entry, files));
        const suiteFile = resolveSuiteImport(specifier, resolveDir);
        if (suiteFile !== undefined && files.findKind(suiteFile)) return approve(suiteFile);
        const owner = findOwner(resolveDir, programs);
        const { root = '' } = owner ?? {};
        const target = resolveImport(specifier, resolveDir, programs);
        if (target !== undefined && isInside(target, root)) {
          const file = findFile(target, files);
          const otherCase = findFileWithOtherCase(file ?? target, files);
          const message = `there is no file ${specifier}. Did you mean ${otherCase}? Case matters`;
          if (otherCase !== undefined) return { errors: [{ text: message }] };
          if (file === undefined) return { errors: [{ text: `Could not resolve "${specifier}"` }] };
          // A symlink could point outside the folder.
          if (isInside(files.resolveLinks(file), root)) return approve(file);
        }
        const fix = describeImportFix(specifier, resolveDir, owner, lower);
        return { errors: [{ text: `cannot import "${specifier}". ${fix}` }] };
      });
    },
  };
}

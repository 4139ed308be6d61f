/** The vitest config for running the open tests on a program outside `labs/`. */
import path from 'node:path';
import { defineConfig } from 'vitest/config';
import openTests from '../../../vitest.config.ts';
import { findTestedProgram } from '../../labs/tested-program.ts';
import { allowMissingHelpers } from './allow-missing-helpers.ts';
import { rerunOnSave } from './rerun-on-save.ts';
import { resolveLabImports } from './resolve-lab-imports.ts';
import { useBundledKit } from './use-bundled-kit.ts';
import { useTestedProgram } from './use-tested-program.ts';
import { watchProperties } from './watch-properties.ts';

const tested = findTestedProgram();

export default defineConfig({
  ...openTests,
  plugins: tested
    ? [
        useBundledKit(),
        useTestedProgram(tested),
        allowMissingHelpers(path.dirname(tested.entry)),
        resolveLabImports(tested),
        rerunOnSave(tested),
        watchProperties(),
      ]
    : [],
});

// Plain JavaScript, because commands start before a TypeScript loader is available.
import path from 'node:path';

/** Matches a lab's tests. Its other code is programs, whose assertions are their own. */
const LAB_TESTS =
  /^grader\/labs\/lab[^/]+\/(?!(mutants|variants|alternates|starting-points|exercise|redis)\/|cluster\.ts|crash-test\.ts)/;

/**
 * An esbuild plugin that gives a lab's scenarios the same `expect` and `assert` as a suite's, so
 * that a failed assertion costs the scenario's points.
 */
export const useLabAssertions = (root) => ({
  name: 'lab-assertions',
  setup({ onResolve, onLoad }) {
    const runtime = path.join(root, 'grader/engine/host/assertions');
    onResolve(
      { filter: /^(vitest|fast-check|(node:)?assert(\/strict)?)$/ },
      ({ path: name, importer }) =>
        LAB_TESTS.test(path.relative(root, importer).replaceAll(path.sep, '/'))
          ? { path: name, namespace: 'lab-assertions' }
          : undefined,
    );
    onLoad({ filter: /./, namespace: 'lab-assertions' }, ({ path: name }) => {
      const builtIn = `node:${name.replace('node:', '')}`;
      const exports =
        name === 'vitest' || name === 'fast-check'
          ? `export * from './${name}.ts';`
          : `export * from '${builtIn}'; export { default } from '${builtIn}';`;
      return { contents: `import './describe-assertion.ts'; ${exports}`, resolveDir: runtime };
    });
  },
});

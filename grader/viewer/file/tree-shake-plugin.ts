import type { Plugin } from 'esbuild';

/**
 * Marks every module as free of side effects, which is true of everything that a page imports.
 * esbuild can then drop unused code, such as a lab's rules when only its message labels are needed.
 */
export const treeShakePlugin: Plugin = {
  name: 'leave out what is not used',
  setup({ onResolve, resolve }) {
    onResolve({ filter: /./ }, async ({ path: name, pluginData, ...from }) => {
      if (pluginData === treeShakePlugin) return undefined;
      const found = await resolve(name, { ...from, pluginData: treeShakePlugin });
      return { ...found, sideEffects: false };
    });
  },
};

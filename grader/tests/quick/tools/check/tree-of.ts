import type { FileTree } from '../../../../tools/check/tree.ts';

/** Creates an in-memory `FileTree`. */
export function treeOf(texts: Readonly<Record<string, string>>): FileTree {
  const kept = new Map(Object.entries(texts));
  return {
    files: [...kept.keys()],
    read(file) {
      const text = kept.get(file);
      if (text === undefined) throw new Error(`${file} is not there`);
      return text;
    },
    write: (file, text) => void kept.set(file, text),
  };
}

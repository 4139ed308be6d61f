import { transformSync } from 'esbuild';

/** Whether a module still imports `name` once its types and unused imports are removed. */
export function isImportUsed(file: string, source: string, name: string): boolean {
  const loader = /\.[cm]?ts$/.test(file) ? 'ts' : 'tsx';
  try {
    const { code } = transformSync(source, { loader, charset: 'utf8', logLevel: 'silent' });
    return code.includes(JSON.stringify(name)) || code.includes(`\`${name}\``);
  } catch {
    // Code that doesn't parse might use it.
    return true;
  }
}

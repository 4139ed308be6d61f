import { transformSync } from 'esbuild';

const MARK = 'OUTSIDE$';
const USE = /OUTSIDE\$(process\??\.(?:env\.\w+|\w+)|\w+)/g;

/**
 * Lists a module's uses of some globals, with any member of `process` that it reads.
 * esbuild replaces only real globals, which tells them from a variable or method of that name.
 */
export function listGlobalUses(file: string, source: string, names: readonly string[]): string[] {
  if (!names.some((name) => source.includes(name))) return [];
  const loader = /\.[cm]?ts$/.test(file) ? 'ts' : 'tsx';
  const define = Object.fromEntries(
    names.flatMap((name) =>
      [name, `globalThis.${name}`, `global.${name}`].map((written) => [written, `${MARK}${name}`]),
    ),
  );
  try {
    const { code } = transformSync(source, { loader, define, logLevel: 'silent' });
    return [...code.matchAll(USE)].map(([, name = '']) => name.replace('?', ''));
  } catch {
    // Code that doesn't parse might use any of them.
    return names.filter((name) => source.includes(name));
  }
}

/** Lists a module's uses of the globals that reach outside, such as `fetch` or `process.env.CI`. */
export const listOutsideGlobals = (file: string, source: string): string[] =>
  listGlobalUses(file, source, ['process', 'fetch']);

import { transformSync } from 'esbuild';

const NAMES = ['process', 'fetch'];
const MARK = 'OUTSIDE$';

/** esbuild replaces only real globals, which tells them from a variable or method of that name. */
const DEFINE = Object.fromEntries(
  NAMES.flatMap((name) =>
    [name, `globalThis.${name}`, `global.${name}`].map((written) => [written, `${MARK}${name}`]),
  ),
);

const USE = /OUTSIDE\$(fetch|process(?:\??\.(?:env\.\w+|\w+))?)/g;

/** Lists a module's uses of the globals that reach outside, such as `fetch` or `process.env.CI`. */
export function listOutsideGlobals(file: string, source: string): string[] {
  if (!NAMES.some((name) => source.includes(name))) return [];
  const loader = /\.[cm]?ts$/.test(file) ? 'ts' : 'tsx';
  try {
    const { code } = transformSync(source, { loader, define: DEFINE, logLevel: 'silent' });
    return [...code.matchAll(USE)].map(([, name = '']) => name.replace('?', ''));
  } catch {
    // Code that doesn't parse might use any of them.
    return NAMES.filter((name) => source.includes(name));
  }
}

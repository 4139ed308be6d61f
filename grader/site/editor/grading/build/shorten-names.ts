import { createRequire } from 'node:module';
import path from 'node:path';

type Minifier = {
  minifySync(file: string, code: string, options: object): { code: string; errors: unknown[] };
};

/** Loads the optional Oxc minifier. Returns undefined if its native addon can't be loaded. */
function loadMinifier(packages: string): Minifier | undefined {
  try {
    return createRequire(path.join(packages, 'package.json'))('oxc-minify') as Minifier;
  } catch {
    return undefined;
  }
}

/**
 * Renames a script's variables with Oxc, whose names compress better than esbuild's.
 * @param packages the folder whose `node_modules` has the editor's packages
 */
export function shortenNames(script: string, packages: string): string {
  // With ASCII output, the script doesn't depend on the charset that a web server declares.
  const options = { compress: false, codegen: { removeWhitespace: true, asciiOnly: true } };
  const result = loadMinifier(packages)?.minifySync('script.js', script, options);
  return result?.errors.length === 0 ? result.code : script;
}

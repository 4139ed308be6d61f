/** Installs the code formatter on demand. It's large, and only `fix` and maintainers need it. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from './paths.ts';
import { installPackages } from './install/install-packages.mjs';

type Formatter = {
  format(file: string, text: string, options: object): Promise<{ readonly code: string }>;
};

let installed: Promise<string> | undefined;

/** Installs the formatter if necessary, and returns the folder that contains its node_modules. */
export const installFormatter = (): Promise<string> =>
  (installed ??= installPackages(
    path.join(ROOT, 'grader/course/install/formatter'),
    'the formatter',
  ));

export async function formatCode(file: string, text: string): Promise<string> {
  const entry = createRequire(path.join(await installFormatter(), 'package.json')).resolve('oxfmt');
  const formatter = (await import(pathToFileURL(entry).href)) as Formatter;
  return (await formatter.format(file, text, { printWidth: 100, singleQuote: true })).code;
}

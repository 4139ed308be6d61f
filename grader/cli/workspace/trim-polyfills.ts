/** Trims core-js to the parts that we use. In full, it would take 16 MB in every workspace. */
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { packageFolder } from '../../course/paths.ts';
import type { Files } from './course-files.ts';

export const POLYFILLS = 'core-js';

/** Returns the core-js files that the course imports, laid out as a bundled dependency. */
export async function trimPolyfills(course: Files): Promise<Files> {
  const folder = packageFolder(POLYFILLS);
  const imported = [...course]
    .filter(([file]) => /\.m?[jt]s$/.test(file))
    .flatMap(([, code]) => code.toString().match(/(?<=['"]core-js)\/[\w./-]+\.js(?=['"])/g) ?? []);
  const { metafile } = await build({
    stdin: { contents: imported.map((one) => `import '.${one}';`).join('\n'), resolveDir: folder },
    absWorkingDir: folder,
    bundle: true,
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const used = Object.keys(metafile.inputs).filter((file) => file !== '<stdin>');
  const read = (file: string): Buffer => fs.readFileSync(path.join(folder, file));
  const { name, version, license } = JSON.parse(String(read('package.json'))) as Record<
    string,
    string
  >;
  const files = [
    ...[...used, 'LICENSE'].map((file) => [file, read(file)] as const),
    ['package.json', Buffer.from(JSON.stringify({ name, version, license }))] as const,
  ];
  return new Map(files.map(([file, content]) => [`node_modules/${POLYFILLS}/${file}`, content]));
}

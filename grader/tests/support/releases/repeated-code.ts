/** Finds recorded code that a later release has too, so that it's tested only once. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { build, type Plugin } from 'esbuild';
import { listReleases, readArchive } from './recording.ts';

type Archive = Readonly<Record<string, Uint8Array>>;

/** Loads imports from the archive. Any other import is part of the course, and is left as it is. */
const loadFrom = (archive: Archive): Plugin => ({
  name: 'archive',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /./ }, ({ path: specifier, importer }) => {
      const file = path.posix.join(path.posix.dirname(importer), specifier);
      return file in archive ? { path: file, namespace: 'archive' } : { external: true };
    });
    onLoad({ filter: /./ }, ({ path: file }) => ({ contents: archive[file] ?? '', loader: 'ts' }));
  },
});

/**
 * Bundles each TypeScript file of an archive with what it imports, which removes comments, types
 * and layout. Other files are unchanged, but tsconfig.json is left out: its paths are for editors.
 */
export async function bundleArchive(archive: Archive): Promise<Archive> {
  const files = Object.keys(archive).filter((file) => !file.endsWith('/tsconfig.json'));
  const sources = files.filter((file) => file.endsWith('.ts'));
  const { outputFiles } = await build({
    entryPoints: sources.map((file, i) => ({ in: file, out: String(i) })),
    outdir: 'unused',
    write: false,
    bundle: true,
    format: 'esm',
    minifyWhitespace: true,
    plugins: [loadFrom(archive)],
    logLevel: 'silent',
  });
  const bundles = outputFiles.map((one) => [sources[+path.parse(one.path).name], one.contents]);
  return Object.fromEntries([...files.map((file) => [file, archive[file]]), ...bundles]);
}

const bundled = new Map<string, Promise<Archive>>();

function bundleRelease(release: string): Promise<Archive> {
  const bundling = bundled.get(release) ?? bundleArchive(readArchive(release));
  bundled.set(release, bundling);
  return bundling;
}

/**
 * Returns a function that says whether a later release has the same files at `paths`, after
 * bundling.
 */
export async function compareWithLater(release: string): Promise<(paths: RegExp) => boolean> {
  const releases = listReleases().slice(listReleases().indexOf(release));
  const [own = {}, ...later] = await Promise.all(releases.map(bundleRelease));
  return (paths) => {
    const pick = (archive: Archive): Archive =>
      Object.fromEntries(Object.entries(archive).filter(([file]) => paths.test(file)));
    return later.some((one) => isDeepStrictEqual(pick(one), pick(own)));
  };
}

/** The editors' scripts and styles: all at once for a folder, or one by one for a server. */
import path from 'node:path';
import { InstallError, installPackages } from '../../../engine/install/install-packages.mjs';
import { ROOT } from '../../../engine/paths.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { EDITOR, listEditorAssets } from './editor-assets.ts';

/** @returns the folder that holds their `node_modules`, or why there is none */
export const installEditorPackages = (): Promise<string | InstallError> =>
  installPackages(path.join(ROOT, EDITOR), 'the editor’s packages').catch((error: unknown) => {
    if (error instanceof InstallError) return error;
    throw error;
  });

/** By their names in the folder of the site. */
export async function createEditorFiles(
  labs: readonly Lab[],
  packages: string,
): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  for (const [name, build] of listEditorAssets(labs)) files.set(name, await build(packages));
  return files;
}

const writeFailureScript = ({ message }: InstallError): string =>
  `document.getElementById('loading').textContent = ${JSON.stringify(
    `The editor cannot start. ${message}`,
  )};`;

/** A student who only reads the notes never installs the packages, and builds nothing. */
export function createLateEditorFiles(
  labs: readonly Lab[],
): (name: string) => Promise<string> | undefined {
  const assets = listEditorAssets(labs);
  const built = new Map<string, string>();
  let installing: ReturnType<typeof installEditorPackages> | undefined;
  return (name) => {
    const build = assets.get(name);
    if (!build) return undefined;
    return (installing ??= installEditorPackages()).then(async (packages) => {
      if (packages instanceof InstallError) {
        // The next request tries again.
        installing = undefined;
        return name.endsWith('.js') ? writeFailureScript(packages) : build('');
      }
      const text = built.get(name) ?? (await build(packages));
      built.set(name, text);
      return text;
    });
  };
}

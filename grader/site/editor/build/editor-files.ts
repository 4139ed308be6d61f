/** Builds the editor's assets: up front for a static site, or on demand for the local server. */
import path from 'node:path';
import { InstallError, installPackages } from '../../../course/install/install-packages.mjs';
import { ROOT } from '../../../course/paths.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { EDITOR, listEditorAssets } from './editor-assets.ts';

/** @returns the folder that contains the installed `node_modules`, or the installation error */
export const installEditorPackages = (): Promise<string | InstallError> =>
  installPackages(path.join(ROOT, EDITOR), 'the editor’s packages').catch((error: unknown) => {
    if (error instanceof InstallError) return error;
    throw error;
  });

/** Builds all of the editor's assets, keyed by path within the site. */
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

/** Installs packages and builds assets lazily, so students who only read the notes skip both. */
export function createLazyEditorFiles(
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
        // Retry the installation on the next request.
        installing = undefined;
        return name.endsWith('.js') ? writeFailureScript(packages) : build('');
      }
      const text = built.get(name) ?? (await build(packages));
      built.set(name, text);
      return text;
    });
  };
}

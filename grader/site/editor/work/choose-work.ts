/**
 * Finds the student's code in an upload, which may be an editor export, a folder or a whole clone.
 */
import { hashText } from '../../../../labs/harness/data/random.ts';
import { findOriginalName } from '../../../uploads/submission/copy-names.ts';
import { MAX_FILE_BYTES, MAX_FILES, MAX_LAB_BYTES } from '../../../uploads/submission/limits.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import { isTestOrPlay, isSource } from './file-names.ts';

/** Rejects an upload. The message is shown to the student. */
export class OpenError extends Error {}

export type PackedFile = {
  /** The path, with forward slashes. A nested zip file is treated as a folder. */
  readonly path: string;
  readonly size: number;
  readonly read: () => Promise<Uint8Array>;
};

export type ChosenWork = { readonly files: Files; readonly remarks: readonly string[] };

/** A folder that contains a lab's files. `isNamed` means it has the lab's standard folder name. */
type Folder = { readonly lab: EditorLab; readonly path: string; readonly isNamed: boolean };
type Program = Folder & ChosenWork;

export const isClutter = (path: string): boolean =>
  /(^|\/)(\.[^/]+|node_modules|__MACOSX)(\/|$)/i.test(path);

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);
const listNames = (files: Files): string[] => Object.keys(files).map(nameOf);
const isReleased = (lab: EditorLab, text: string): boolean =>
  lab.released?.includes(hashText(text)) === true;
const formatNumber = (count: number): string => count.toLocaleString('en');

/** Filters out junk files and the course's own code, such as the solutions in an uploaded clone. */
function withoutCourse(all: readonly PackedFile[]): PackedFile[] {
  const tops = new Set(all.flatMap(({ path }) => /^(|.*\/)labs\/lab\d/.exec(path)?.[1] ?? []));
  const folders = ['solutions', 'grader', 'notes', 'labs/harness'];
  const ours = [...tops].flatMap((top) => folders.map((folder) => `${top}${folder}/`));
  return all.filter(({ path }) => !isClutter(path) && !ours.some((one) => path.startsWith(one)));
}

/** Picks the lab whose skeletons match the most file names. The open lab wins a tie. */
function guessLab(names: readonly string[], labs: readonly EditorLab[]): EditorLab | undefined {
  const counts = labs.map(
    ({ skeletons }) => listNames(skeletons).filter((name) => names.includes(name)).length,
  );
  return labs[counts.indexOf(Math.max(1, ...counts))];
}

function findFolders(all: readonly PackedFile[], labs: readonly EditorLab[]): Folder[] {
  const names = new Map<string, string[]>();
  for (const { path } of all) {
    const inFolder = names.get(parentOf(path)) ?? [];
    inFolder.push(findOriginalName(nameOf(path)));
    names.set(parentOf(path), inFolder);
  }
  return [...names].flatMap(([path, inside]) => {
    const pieces = path.toLowerCase().split('/');
    const named = labs.find(({ folder }) => folder === pieces.at(-2));
    // Files inside one lab's folder must not be assigned to a different lab based on their names.
    // This also applies to the folders of labs that this site omits.
    const isOther = pieces.some((one, i) => pieces[i - 1] === 'labs' && /^lab\d-/.test(one));
    const isInLab = isOther || labs.some(({ folder }) => pieces.includes(folder));
    const lab = guessLab(inside, named ? [named] : isInLab ? [] : labs);
    return lab ? [{ lab, path, isNamed: lab === named }] : [];
  });
}

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has a BOM, which some Windows programs write.
 * @throws OpenError if the file is too large or isn't text
 */
async function readText({ path, size, read }: PackedFile): Promise<string> {
  if (size > MAX_FILE_BYTES)
    throw new OpenError(
      `${path} is ${formatNumber(size)} bytes; the limit is ${formatNumber(MAX_FILE_BYTES)}.`,
    );
  const bytes = await read();
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  const text = new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, '\n');
  if (text.includes('\0')) throw new OpenError(`${path} is not a text file.`);
  return text;
}

/**
 * Lists a folder's source files, treating `client (1).ts` as `client.ts` if there's no original.
 */
function nameFiles({ lab, path }: Folder, all: readonly PackedFile[]): [string, PackedFile][] {
  const inside = all.filter((file) => file.path.startsWith(path));
  const names = new Set(inside.map((file) => file.path.slice(path.length)));
  const known = listNames({ ...lab.skeletons, ...lab.given });
  return inside.flatMap((file): [string, PackedFile][] => {
    const own = file.path.slice(path.length);
    const original = findOriginalName(own);
    const name = known.includes(original) && !names.has(original) ? original : own;
    return isSource(name) && !isTestOrPlay(name) ? [[name, file]] : [];
  });
}

/** @throws OpenError */
async function readProgram(folder: Folder, all: readonly PackedFile[]): Promise<Program> {
  const named = nameFiles(folder, all);
  const where = folder.path || 'The upload';
  if (named.length > MAX_FILES) throw new OpenError(`${where} has more than ${MAX_FILES} files.`);
  if (named.reduce((sum, [, { size }]) => sum + size, 0) > MAX_LAB_BYTES)
    throw new OpenError(`${where} has more than ${formatNumber(MAX_LAB_BYTES)} bytes of code.`);
  const files: Record<string, string> = {};
  const remarks: string[] = [];
  for (const [name, file] of named) {
    const path = `labs/${folder.lab.folder}/${name}`;
    const [text, given] = [await readText(file), folder.lab.given[path]];
    if ((files[path] ?? text) !== text)
      throw new OpenError(`The upload has two different versions of ${name}. Remove one of them.`);
    if (given === undefined) files[path] = text;
    else if (given !== '' && given !== text && !isReleased(folder.lab, text))
      remarks.push(`${path} is a given file, so your changes to it were ignored.`);
  }
  return { ...folder, files, remarks };
}

const isUntouched = ({ lab, files }: Program): boolean =>
  Object.entries(files).every(
    ([path, text]) => lab.skeletons[path] === text || isReleased(lab, text),
  );

/**
 * Ranks candidate folders the same way as the `class` command. Folders with the lab's standard name
 * come first, and ties go to the least deeply nested folder.
 */
const rankFolder = ({ isNamed, path }: Folder): number =>
  (isNamed ? 0 : 100) + path.split('/').filter((name) => name !== 'labs').length;

/** @throws OpenError */
function chooseProgram(programs: readonly Program[]): ChosenWork | undefined {
  const [chosen, ...others] = programs.toSorted((a, b) => rankFolder(a) - rankFolder(b));
  if (!chosen) return undefined;
  const sorted = ({ files }: Program): string => JSON.stringify(Object.entries(files).toSorted());
  const rivals = others.filter((one) => sorted(one) !== sorted(chosen));
  const tied = rivals.find((one) => rankFolder(one) === rankFolder(chosen));
  if (tied)
    throw new OpenError(`Found two programs: ${chosen.path} and ${tied.path}. Include only one.`);
  const passedOver = rivals.map(({ path }) => `The program in ${path} was skipped.`);
  return { files: chosen.files, remarks: [...chosen.remarks, ...passedOver] };
}

/**
 * @param labs the site's labs, with the open lab first
 * @throws OpenError
 */
export async function chooseWork(
  packed: readonly PackedFile[],
  labs: readonly EditorLab[],
): Promise<ChosenWork> {
  const all = withoutCourse(packed);
  const folders = findFolders(all, labs);
  const programs: Program[] = [];
  for (const folder of folders) {
    const inner = folders.filter((one) => one !== folder && one.path.startsWith(folder.path));
    const own = all.filter((file) => !inner.some(({ path }) => file.path.startsWith(path)));
    programs.push(await readProgram(folder, own));
  }
  // Ignore unedited labs, so that a clone's skeletons don't overwrite work done in the browser.
  const written = programs.filter((one) => !isUntouched(one));
  const chosen = labs.flatMap((lab) => chooseProgram(written.filter((p) => p.lab === lab)) ?? []);
  if (chosen.length === 0)
    throw new OpenError(
      programs.length > 0
        ? 'The upload contains only unmodified skeleton files.'
        : `The upload has no lab files, such as ${Object.keys(labs[0]?.skeletons ?? {})[0]}.`,
    );
  return {
    files: Object.assign({}, ...chosen.map(({ files }) => files)) as Files,
    remarks: chosen.flatMap(({ remarks }) => remarks),
  };
}

/** Collects the course data that the editor needs: lab files, page URLs and data for hints. */
import fs from 'node:fs';
import path from 'node:path';
import { hashText } from '../../../../labs/harness/data/random.ts';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import {
  findOriginal,
  isOriginalText,
  listReleasedTexts,
  toStableText,
} from '../../../course/skeletons.ts';
import { labFolder } from '../../../course/paths.ts';
import { listLabFiles } from '../../../engine/parent/submission/dependency-labs.ts';
import { readKnownMistakes } from '../../../practice/puzzles/known-mistakes.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { readSource, type SitePage } from '../../course.ts';
import { findPlayUrls } from '../../play-urls.ts';
import type { EditorData, EditorLab, Files } from '../editor-data.ts';
import { isTestOrPlay, isSource } from '../work/file-names.ts';
import { findCitedHeadings } from './cited-headings.ts';

const normalize = (text: string): string => normalizeLineEnds(text).replace(/^\uFEFF/, '');

/** Reads a file's original text. The copy in the lab folder may contain someone's solution. */
function readOriginal(file: string): string {
  const text = findOriginal(file);
  if (text === undefined) throw new Error(`the course has no copy of ${file}`);
  return text;
}

export function readLab(lab: Lab): EditorLab {
  const { id, folder, title, parts, given, lower } = lab;
  const read = (names: readonly string[]): Files =>
    Object.fromEntries(
      names.map((name) => `labs/${folder}/${name}`).map((file) => [file, readOriginal(file)]),
    );
  const skeletons = read(listLabFiles(lab).written);
  const below = lower.map((one) => one.id);
  const stableSkeletons = Object.fromEntries(
    Object.entries(skeletons).map(([file, text]) => [file, toStableText(file, text)]),
  );
  const files = { skeletons, stableSkeletons, given: read(given) };
  const released = Object.keys({ ...skeletons, ...files.given }).flatMap(listReleasedTexts);
  return { id, folder, title, parts, ...files, released: released.map(hashText), lower: below };
}

/** Reads the student's source files for a lab. Returns [] if they are all unedited skeletons. */
export function readOwnFiles(lab: Lab): [string, string][] {
  const folder = labFolder(lab);
  const all = fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true }) : [];
  const files = all
    .map((name) => toPosixPath(String(name)))
    .filter((name) => isSource(name) && !isTestOrPlay(name) && !lab.given.includes(name))
    .filter((name) => !/(^|\/)(\.|node_modules\/)/.test(name))
    .flatMap((name): [string, string][] => {
      const { text } = readPlainFile(path.join(folder, name));
      return text === undefined ? [] : [[`labs/${lab.folder}/${name}`, normalize(text)]];
    });
  return files.every(([file, text]) => isOriginalText(file, text)) ? [] : files;
}

const listEditorLabs = (pages: readonly SitePage[]): Lab[] =>
  pages.flatMap(({ kind, lab }) => (kind === 'editor' && lab ? [lab] : []));

/** @param isServed whether this is the student's local site, which may include their own files */
export async function readEditorData(
  pages: readonly SitePage[],
  isServed: boolean,
): Promise<EditorData> {
  const labs = listEditorLabs(pages).map((lab) => [lab, readLab(lab)] as const);
  const named = pages.flatMap(({ source, title, file }) =>
    source === undefined ? [] : [[source, { title, file }] as const],
  );
  const env = 'labs/harness/env.ts';
  return {
    labs: await Promise.all(
      labs.map(async ([lab, shown]) => ({
        ...shown,
        mistakes: await readKnownMistakes(lab),
        headings: await findCitedHeadings(lab, pages),
      })),
    ),
    harness: { [env]: normalize(readSource(env)) },
    pages: Object.fromEntries(named),
    plays: Object.fromEntries(await findPlayUrls(pages)),
    ...(isServed && { onDisk: Object.fromEntries(labs.flatMap(([lab]) => readOwnFiles(lab))) }),
  };
}

/**
 * Generates the data script for one lab's editor. To save space, it includes the contents of the
 * provided files only for that lab and its dependencies.
 */
export function writeDataScript(data: EditorData, { id, lower }: EditorLab): string {
  const labs = data.labs.map(({ mistakes, headings, ...lab }) => {
    if (lab.id === id) return { ...lab, mistakes, headings };
    if (lower.includes(lab.id)) return { ...lab, parts: [] };
    const given = Object.fromEntries(Object.keys(lab.given).map((file) => [file, '']));
    return { ...lab, parts: [], given, stableSkeletons: undefined };
  });
  return `const EDITOR_DATA=${JSON.stringify({ ...data, labs })};\n`;
}

/** Writes a site to a folder that may hold an earlier build, and files that a person has added. */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { toPosixPath } from '../util/to-posix-path.ts';
import { listWrittenNames } from '../util/list-folder.mjs';
import { isInside } from '../util/find-file.ts';
import type { SiteFiles } from './build-site.ts';
import { encodePath } from '../publish/link-target.ts';

/** Lists the files of a build, so that the next one can remove those that it no longer has. */
export const BUILD_RECORD = 'assets/build.json';
const BuildRecord = z.object({ format: z.literal(1), files: z.array(z.string()) });

function readRecord(site: string): string[] | undefined {
  try {
    const text = fs.readFileSync(path.join(site, BUILD_RECORD), 'utf8');
    return BuildRecord.parse(JSON.parse(text)).files;
  } catch {
    return undefined;
  }
}

/** Whether this is a regular file within the site, and not a symbolic link. */
function isSiteFile(site: string, name: string): boolean {
  const file = path.join(site, name);
  if (!fs.existsSync(file) || !fs.lstatSync(file).isFile()) return false;
  return isInside(fs.realpathSync(file), fs.realpathSync(site));
}

/** Matches the head of a generated page, which a hand-written page is unlikely to share. */
const GENERATED_HEAD = /"Content-Security-Policy"[^]*Partial Failure<\/title>[^]*assets\/site\.css/;
const ANSWER_SCRIPT = /^assets\/answers\/lab\d.+\.js$/;
const LINKED_ASSET = /^assets\/(linked\/|[^/]+\.(svg|png)$|editor-data-)/;

/** Recognizes the pages of a build before 1.10.0, which left no record, and what they link to. */
function recognizeBuild(site: string): string[] {
  const assets = path.join(site, 'assets');
  if (!fs.existsSync(assets)) return [];
  const inAssets = listWrittenNames(assets, { recursive: true }).map(
    (name) => `assets/${toPosixPath(name)}`,
  );
  const names = [...listWrittenNames(site), ...inAssets].filter((name) => isSiteFile(site, name));
  const read = (name: string): string => fs.readFileSync(path.join(site, name), 'utf8');
  const isPage = (name: string): boolean =>
    /^[^/]+\.html$/.test(name) && GENERATED_HEAD.test(read(name).split('</head>')[0] ?? '');
  const generated = names.filter((name) => ANSWER_SCRIPT.test(name) || isPage(name));
  const text = generated.map(read).join('');
  // An answer's script has its HTML in a string, so the quote may be escaped.
  const urls = new Set(text.match(/(?<=[" ])assets\/[^"\\\s#]+/g));
  const isLinked = (name: string): boolean => LINKED_ASSET.test(name) && urls.has(encodePath(name));
  return [...generated, ...names.filter(isLinked)];
}

function removeFile(site: string, name: string): void {
  fs.rmSync(path.join(site, name));
  for (let folder = path.dirname(name); folder !== '.'; folder = path.dirname(folder)) {
    const place = path.join(site, folder);
    if (!fs.lstatSync(place).isDirectory() || fs.readdirSync(place).length > 0) return;
    fs.rmdirSync(place);
  }
}

/** @returns the files that an earlier build wrote and this one doesn't, which were removed */
export function writeSite(site: string, files: SiteFiles): string[] {
  const earlier = new Set(readRecord(site) ?? recognizeBuild(site));
  const stale = [...earlier].filter((name) => !files.has(name) && isSiteFile(site, name));
  // In this order, the record covers every file of ours, even if the command is interrupted.
  for (const name of stale) removeFile(site, name);
  const record = JSON.stringify({ format: 1, files: [...files.keys()].toSorted() }, undefined, 2);
  for (const [name, content] of [[BUILD_RECORD, record] as const, ...files]) {
    const file = path.join(site, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, content);
  }
  return stale;
}

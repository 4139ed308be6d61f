import fs from 'node:fs';
import path from 'node:path';
import { findUsedFiles } from '../course/used-files.ts';
import { findHome, isCode } from '../course/locate-file.ts';
import { listCourseTree } from '../publish/course-tree.ts';
import { describeIncluded, describeUnlinked } from '../publish/describe-added.ts';
import { createOwnFileTest } from '../publish/own-files.ts';
import type { SiteLinks } from './links.ts';

/** Matches folders, and the course's files that only a clone has. */
const NOT_ADDED = /\/$|^\.|^grader\/tests\//;

/**
 * @param linked the paths of the files that the site shows because of a link
 * @param warnings the lines that say which files are left out
 * @param included the lines that name the added files that are published
 */
export type LinkReport = (
  linked: readonly string[],
  warnings: readonly string[],
  included: readonly string[],
) => void;

/** Reports which added files a rendered site has. */
export function reportLinks(links: SiteLinks, isServed: boolean, report: LinkReport): void {
  const { pages, sources, attachments, warnings, refused } = links;
  const linked = [...sources.keys(), ...attachments.keys()];
  const shown = new Set([...linked, ...pages.flatMap(({ source }) => source ?? [])]);
  const home = findHome('notes');
  // Students serve the site too, and needn't hear about the files that they have written.
  const { own, added } = listCourseTree(home, isServed ? ['notes', 'docs'] : undefined);
  const isOwn = createOwnFileTest();
  const included = [...shown].filter((file) => !isOwn(file) && !NOT_ADDED.test(file));
  let others = added.filter((file) => !shown.has(file) && !refused.has(file));
  if (others.length > 0) {
    // The site's scripts contain the files that their code imports, so those may not be left out.
    const code = own
      .filter(isCode)
      .map((file) => [file, fs.readFileSync(path.join(home, file), 'utf8')] as const);
    const used = findUsedFiles(code, (file) => others.includes(file));
    others = others.filter((file) => !used.has(file));
  }
  const lines = [...warnings, ...describeUnlinked(home, others, included)];
  report(linked, lines, describeIncluded(included));
}

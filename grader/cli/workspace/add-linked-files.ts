/** Follows the links in a handout's pages, so that slides, pictures and other pages come along. */
import fs from 'node:fs';
import path from 'node:path';
import { EXAM_ANSWERS } from '../../engine/install/handout.ts';
import { ROOT } from '../../engine/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { findLinkTarget, listUrls } from '../../site/linked/link-target.ts';
import { findPrivateContent } from '../../site/linked/private-content.ts';
import {
  describeLeftOut,
  findPrivateReason,
  isClassPage,
  isSpoiler,
  type Reason,
} from '../../site/linked/private-files.ts';
import { parsePage } from '../../site/markdown.ts';
import { readCourseFile, type Files } from './course-files.ts';

/** Other rules decide what a handout has of these. */
const NEVER_ADDED = /^(grader\/|solutions\/|\.|(package-lock\.json|AGENTS\.md)$)/;

const listTargets = (course: Files, page: string): string[] =>
  listUrls(parsePage(String(course.get(page))).tokens).flatMap(
    (url) => findLinkTarget(url, page)?.file ?? [],
  );

async function findReasonToOmit(course: Files, file: string): Promise<Reason | undefined> {
  const reason = findPrivateReason(ROOT, file);
  if (reason) return reason;
  if (!fs.statSync(path.join(ROOT, file)).isDirectory()) return findPrivateContent(ROOT, file);
  const prefix = path.posix.join(file, '/');
  return [...course.keys()].some((name) => name.startsWith(prefix)) ? undefined : 'folder';
}

/**
 * Adds to `course` the files that the students' pages link to.
 * @returns the added files, and a warning for each link whose file is left out
 */
export async function addLinkedFiles(
  course: Files,
  labs: readonly Lab[],
  hasSolutions: boolean,
): Promise<{ added: string[]; warnings: string[] }> {
  const isInLab = (top: string, file: string): boolean =>
    labs.some(({ folder }) => file.startsWith(`${top}/${folder}/`));
  const isShown = (file: string): boolean => hasSolutions && isInLab('solutions', file);
  const isForStudents = (file: string): boolean =>
    /^(notes\/|docs\/(?!instructors\/)|README)/.test(file) ||
    isInLab('labs', file) ||
    isShown(file);
  const pages = [...course.keys()].filter((file) => file.endsWith('.md') && isForStudents(file));
  const added: string[] = [];
  const warnings = new Set<string>();
  // Iteration also visits the pages that are added along the way.
  for (const page of pages)
    for (const file of listTargets(course, page)) {
      // A debrief that is left out is replaced by a notice.
      if (file === EXAM_ANSWERS || /^solutions\/[^/]+\/DEBRIEF\.md$/.test(file)) continue;
      const isWithheld = isSpoiler(file) && !isShown(file);
      if (course.has(file) && !isWithheld) continue;
      const reason = isWithheld ? 'solution' : await findReasonToOmit(course, file);
      if (reason && (isClassPage(page) || !NEVER_ADDED.test(file)))
        warnings.add(describeLeftOut(page, file, reason));
      if (reason || NEVER_ADDED.test(file) || !fs.statSync(path.join(ROOT, file)).isFile())
        continue;
      course.set(file, readCourseFile(file));
      added.push(file);
      if (file.endsWith('.md')) pages.push(file);
    }
  return { added, warnings: [...warnings] };
}

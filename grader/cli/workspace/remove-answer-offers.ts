import type { Files } from './course-files.ts';

/** Other pages link to this one, so it's replaced instead of removed. */
const ANSWERS_PAGE = 'docs/answers.md';
const NOTICE =
  '# Worked answers\n\nYour instructor has left the worked answers out of this course.\n';

/** Matches a table row, a listed command or a comment that needs a worked answer. */
const OFFER = /^(?=\||npm run |<!--).*(npm run solution lab\d+[a-z]|--answer\b).*\r?\n/gm;

/** Matches a code block that is an excerpt of a solution, or output that quotes one. */
const EXCERPT = /^```\w+ +(file|quotes)="?solutions\/.*\r?\n[^]*?^```/gm;

/** Returns a page without its quoted solutions and its offers of worked answers. */
export const removeOffersFromPage = (page: Buffer): Buffer =>
  Buffer.from(
    String(page).replaceAll(OFFER, '').replaceAll(EXCERPT, '*This handout leaves out the code.*'),
  );

/** Removes quoted solutions and offers of worked answers, for a handout that has neither. */
export function removeAnswerOffers(course: Files): void {
  for (const [file, content] of course)
    if (file.endsWith('.md')) course.set(file, removeOffersFromPage(content));
  course.set(ANSWERS_PAGE, Buffer.from(NOTICE));
}

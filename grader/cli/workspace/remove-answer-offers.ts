import type { Files } from './course-files.ts';

/** Other pages link to this one, so it's replaced instead of removed. */
const ANSWERS_PAGE = 'docs/answers.md';
const NOTICE =
  '# Worked answers\n\nYour instructor has left the worked answers out of this course.\n';

/** Matches a table row or a listed command that needs a worked answer. */
const OFFER = /^(?=\||npm run ).*(npm run solution lab\d+[a-z]|--answer\b).*\r?\n/gm;

/** Removes the instructions for getting a worked answer, for a handout that has none. */
export function removeAnswerOffers(course: Files): void {
  for (const [file, content] of course)
    if (file.endsWith('.md')) course.set(file, Buffer.from(String(content).replaceAll(OFFER, '')));
  course.set(ANSWERS_PAGE, Buffer.from(NOTICE));
}

/** Removes spoilers from a Markdown page. Handouts and sites both publish the result. */
import path from 'node:path';
import { listAllFences, parsePage, type CodeFence } from './markdown.ts';
import { findSpoiler, isSecret, isSpoiler, type SpoilerKind } from './spoilers.ts';

/**
 * The kinds of files that a page must not quote, and `answers` if it must not offer any. A `secret`
 * is an added lab's solution that hasn't been released.
 */
export type Withheld = SpoilerKind | 'secret' | 'answers';

const ANSWERS_PAGE = 'docs/answers.md';

/** Matches a table row, a listed command or a comment that needs a worked answer. */
const OFFER = /^(?=\||npm run |<!--).*(npm run solution lab\d+[a-z]|--answer\b).*\r?\n/gm;

/** Matches the paragraph in which an assignment recommends its debrief. */
const DEBRIEF_OFFER = /^Read \[the debrief\]\((.+\r?\n)+(\r?\n)?/gm;

/** Matches the tag that says where a code block is from. */
const ORIGIN = /(?:^|\s)(?:file|quotes)=["']?([^"'#\s]+)/;
/** Matches TypeScript that builds on a solution, as a mutant does. */
const USES_SOLUTION = /\bsolutions\/lab|\bdefineMutant\(/;
const SOLUTION_FOLDER = /\bsolutions\/lab[\w-]+/g;

/** Other pages link to this one and its sections, so it's replaced instead of removed. */
function writeAnswersNotice(page: string): string {
  const sections = [...parsePage(page).anchors].slice(1);
  const anchors = sections.map((anchor) => `<a id="${anchor}"></a>`).join('');
  const notice = 'Your instructor has left the worked answers out of this course.';
  return `# Worked answers\n\n${anchors}\n\n${notice}\n`;
}

/** Lists what a code block in the page `file` would give away. */
function listSpoiledKinds(file: string, { info, content }: CodeFence): Withheld[] {
  const [, written] = ORIGIN.exec(info) ?? [];
  const quoted = path.posix.join('/', written?.replaceAll('\\', '/') ?? '').slice(1);
  const spoiler = findSpoiler(quoted) ?? findSpoiler(`${quoted}/`);
  const kinds: Withheld[] = spoiler ? [spoiler.kind] : [];
  const imported = /^ts\b/.test(info) ? (content.match(SOLUTION_FOLDER) ?? []) : [];
  if ([quoted, `${quoted}/`, ...imported].some(isSecret)) kinds.push('secret');

  // Whatever a debrief quotes is part of the solution that it explains.
  const isInDebrief = written !== undefined && isSpoiler(file);
  const usesSolution = /^ts\b/.test(info) && USES_SOLUTION.test(content);
  return isInDebrief || usesSolution ? [...kinds, 'solution'] : kinds;
}

function removeFences(page: string, fences: readonly CodeFence[]): string {
  if (fences.length === 0) return page;
  const lines = page.split(/\r\n?|\n/).flatMap((line, index) => {
    const fence = fences.find(({ open, close }) => open <= index + 1 && index + 1 <= close);
    if (!fence) return line;
    // Keep the margin, which may be that of a list or a quotation.
    const notice = line.replace(/[`~]{3}.*/, '*This copy of the course leaves out the code.*');
    return fence.open === index + 1 ? notice : [];
  });
  return lines.join('\n');
}

/** @param file the page's path in the course */
export function withholdSpoilers(
  file: string,
  page: string,
  withheld: readonly Withheld[],
): string {
  const lacksAnswers = withheld.includes('answers');
  if (lacksAnswers && file === ANSWERS_PAGE) return writeAnswersNotice(page);

  const mayQuote = /(file|quotes)=/.test(page) || USES_SOLUTION.test(page);
  const fences = (mayQuote ? listAllFences(page) : []).filter((fence) =>
    listSpoiledKinds(file, fence).some((kind) => withheld.includes(kind)),
  );
  const text = removeFences(page, fences);
  return lacksAnswers ? text.replaceAll(OFFER, '').replaceAll(DEBRIEF_OFFER, '') : text;
}

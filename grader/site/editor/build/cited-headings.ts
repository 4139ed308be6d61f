import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { findHeadingToken } from '../../../publish/markdown.ts';
import type { SitePage } from '../../course.ts';
import { findLabPage } from '../../step-url.ts';

/** Lists the sections that a lab's reports can link to, such as `notes/04-rpc.md#backoff`. */
async function listCitedSections(lab: Lab, pages: readonly SitePage[]): Promise<string[]> {
  const { rules } = (await loadKit(lab.id)).rules;
  const notes = [
    ...rules.flatMap(({ note, withoutCrash }) => [note, withoutCrash?.note ?? note]),
    ...(await readSuite(lab)).map(({ scenario }) => scenario.note),
    `questions#lab-${lab.id.slice(3)}`,
  ];
  const assignment = findLabPage(pages, lab.id, 'assignment');
  return [
    ...new Set(notes.map((note) => `notes/${note.replace('#', '.md#')}`)),
    ...[...(assignment?.text?.anchors ?? [])].map((anchor) => `${assignment?.source}#${anchor}`),
  ];
}

/** Finds the heading of each such section. All of the course's headings would slow the download. */
export async function findCitedHeadings(
  lab: Lab,
  pages: readonly SitePage[],
): Promise<Record<string, string>> {
  const headings = (await listCitedSections(lab, pages)).flatMap((section) => {
    const [source, anchor = ''] = section.split('#');
    const text = pages.find((page) => page.source === source)?.text;
    const token = text && findHeadingToken(text, anchor);
    const heading = token && text.headings.get(token);
    return heading ? [[section, heading.text] as const] : [];
  });
  return Object.fromEntries(headings);
}

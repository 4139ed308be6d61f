/** Keeps old URLs working after a file moves, since bookmarks and handouts still link to them. */
import { readSource } from './course.ts';
import { html } from './html.ts';
import { sourcePageName, type SiteLinks } from './links.ts';

/** Maps each file's old path to the current location of its content. */
const MOVED: Readonly<Record<string, string>> = {
  'docs/class.md': 'docs/instructors/submissions.md',
  'docs/limits.md': 'docs/limits.md',
  'docs/measurements.md': 'docs/measurements.md',
  'docs/public.md': 'docs/public.md',
  'grader/check/import-rules.ts': 'grader/tools/check/import-rules.ts',
  'grader/site/linked/own-files.ts': 'grader/publish/own-files.ts',
  'grader/start.mjs': 'grader/start.mjs',
  'grader/tests/releases/public-names.ts': 'grader/tests/support/releases/public-names.ts',
  'notes/decisions/03-clocks-begin-with-a-life.md':
    'docs/design.md#a-clock-starts-at-zero-in-each-life',
  'notes/decisions/14-short-stories-are-explored.md': 'docs/design.md#short-stories-are-explored',
  'notes/instructors/class.md': 'docs/instructors/class.md',
  'notes/instructors/platforms.md': 'docs/instructors/platforms.md',
  'notes/instructors/suites.md': 'docs/instructors/suites.md',
};

/**
 * Lists pairs of old and current URLs. Also registers the targets in `links`, so they get built.
 */
export function listRedirects(links: SiteLinks): [former: string, present: string][] {
  const { resolve } = links.of({});
  // Skip redirects to files that this workspace doesn't include.
  return Object.entries(MOVED)
    .filter(([, now]) => resolve(now) !== '')
    .map(([former, now]) => [sourcePageName(former), resolve(now)]);
}

/**
 * Renders a redirect for a page that became a section of another page. Other moved pages are served
 * as copies instead, so that links to their anchors keep working.
 */
export const renderRedirect = (address: string): string =>
  html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="refresh" content="0; url=${address}" />
        <title>Moved · Partial Failure</title>
      </head>
      <body>
        <main>
          <h1>Moved</h1>
          <p>This page is now <a href="${address}">a section of another page</a>.</p>
        </main>
      </body>
    </html>`.text;

/** Keeps links to renamed headings working by inserting an empty element for each old anchor. */
export function addAnchorRedirects(page: string, source: string | undefined): string {
  const rows = readSource('grader/site/anchor-redirects.txt').split(/\r?\n/);
  const pairs = rows.flatMap((row) =>
    row.startsWith(`${source} `) ? row.split(' ').slice(1) : [],
  );
  return page.replaceAll(/<h\d[^>]* id="([^"]+)"[^>]*>/g, (tag, id: string) => {
    const old = pairs.flatMap((pair) => (pair.endsWith(`=${id}`) ? pair.split('=', 1) : []));
    return tag + old.map((anchor) => `<span id="${anchor}"></span>`).join('');
  });
}

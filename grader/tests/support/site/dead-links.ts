/** Checks every internal link in a built site. */
import type { SiteFiles } from '../../../site/build-site.ts';
import { parseLink } from '../../../site/figures/run/run-link.ts';

export const unescape = (text: string): string =>
  text
    .replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))
    .replaceAll('&amp;', '&');

/**
 * Lists the values of the named HTML attributes. It looks only inside tags, because code samples
 * may contain text that looks like an attribute.
 */
const listAttributes = (page: string, names: string): string[] =>
  [...page.matchAll(/<[a-z][^<>]*>/g)].flatMap(([tag]) =>
    [...tag.matchAll(new RegExp(`\\s(?:${names})="([^"]*)"`, 'g'))].map(([, value = '']) =>
      unescape(value),
    ),
  );

/** Lists the URLs that the editor's scripts turn into links. */
const listDataLinks = (script: string): string[] =>
  [...script.matchAll(/"([\w.-]+\.html(?:#[^"]*)?)"/g)].map(([, href = '']) => href);

function listLinks(name: string, text: string): string[] {
  if (name.includes('editor-data')) return listDataLinks(text);
  // A worked answer's script has its HTML in a string.
  const page = name.endsWith('.js') ? text.replaceAll('\\"', '"') : text;
  return listAttributes(page, 'href|src|srcset');
}

/**
 * @param isBuiltSeparately whether a missing file is a separately built script or style sheet
 * @returns `page → URL` for each link whose file, anchor or figure doesn't exist
 */
export function findDeadLinks(
  files: SiteFiles,
  isBuiltSeparately: (file: string) => boolean,
): string[] {
  const texts = [...files].filter(([name]) => /\.html$|editor-data|answers\/\w+\.js$/.test(name));
  const pages = new Map(texts.map(([name, text]) => [name, String(text)]));
  const anchors = new Map([...pages].map(([name, text]) => [name, listAttributes(text, 'id')]));
  const figures = new Map(
    [...pages].map(([name, text]) => [name, text.match(/ data-figure="[^"]*"/g)?.map(unescape)]),
  );
  const isAlive = (from: string, href: string): boolean => {
    const [name, anchor] = href.split('#');
    const file = name || from;
    if (href === '') return false;
    if (!anchor) return files.has(file) || isBuiltSeparately(file);
    if (anchor.startsWith('level='))
      return pages.get(file)?.includes(`data-level="${anchor.slice('level='.length)}"`) ?? false;
    const run = parseLink(`#${anchor}`);
    if (!run) return anchors.get(file)?.includes(decodeURIComponent(anchor)) ?? false;
    return (figures.get(file) ?? []).some(
      (figure) => figure.includes(` ${run.story}"`) || figure.includes(`"${run.lab}"`),
    );
  };
  return [...pages].flatMap(([name, text]) =>
    listLinks(name, text)
      .filter((href) => !/^https?:/.test(href) && !isAlive(name, href))
      .map((href) => `${name} → ${href}`),
  );
}

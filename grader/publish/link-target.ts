/** Finds the URLs in a page, and the files that they refer to. */
import path from 'node:path';
import { unescape } from 'node:querystring';
import MarkdownIt from 'markdown-it';
import { escapeHtml } from '../viewer/file/escape-html.ts';
import { parsePage, renderSummaries, type Token } from './markdown.ts';

const { utils } = new MarkdownIt();

export type LinkTarget = {
  /** The path relative to the course. It starts with `..` if the link leads outside. */
  readonly file: string;
  /** Empty, or a fragment with its `#`. */
  readonly anchor: string;
};

/** Resolves a URL in the page `from`. Returns undefined for another site or a bare anchor. */
export function findLinkTarget(url: string, from: string): LinkTarget | undefined {
  if (/^([a-z][a-z\d+.-]*:|\/\/|#|$)/i.test(url)) return undefined;
  const [, encoded = '', anchor = ''] = /^([^#?]*)[^#]*(#.*)?$/s.exec(url) ?? [];
  const written = unescape(encoded).replaceAll('\\', '/');
  // As on GitHub, a leading slash means the top of the repository.
  const folder = written.startsWith('/') ? '.' : path.posix.dirname(from);
  return { file: path.posix.join(folder, written), anchor };
}

/** Encodes a path for use as a URL, in HTML or Markdown. */
export const encodePath = (file: string): string =>
  encodeURI(file).replaceAll(/[#?()',:&]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);

const COMMENT_OR_TAG = /<!--[^]*?-->|<[a-z](?:"[^"]*"|'[^']*'|[^"'<>])*>/gi;
const ATTRIBUTE = /(?<=\s)([\w:-]+)\s*=\s*("[^"]*"|'[^']*'|[^\s>]+)/g;

/** Replaces each URL in raw HTML. A link that is commented out doesn't count. */
export function replaceHtmlUrls(html: string, replace: (url: string) => string): string {
  const replaceAttribute = (attribute: string, name: string, quoted: string): string => {
    if (!/^(href|src|srcset|poster|data)$/i.test(name)) return attribute;
    const value = utils.unescapeAll(quoted.replace(/^["'](.*).$/s, '$1'));
    const isList = name.toLowerCase() === 'srcset' && !value.startsWith('data:');
    const replaced = isList ? value.replaceAll(/(?<=^\s*|,\s*)[^\s,]+/g, replace) : replace(value);
    return replaced === value ? attribute : `${name}="${escapeHtml(replaced)}"`;
  };
  return html.replaceAll(COMMENT_OR_TAG, (tag) =>
    tag.startsWith('<!') ? tag : tag.replaceAll(ATTRIBUTE, replaceAttribute),
  );
}

/** Lists the URL of everything that a page links to or shows. */
export const listUrls = (tokens: readonly Token[]): string[] =>
  tokens.flatMap((token) => {
    const urls = [token.attrGet('href') ?? token.attrGet('src') ?? []].flat().map(String);
    if (token.type.startsWith('html_'))
      replaceHtmlUrls(renderSummaries(token.content), (url) => {
        urls.push(url);
        return url;
      });
    return [...urls, ...listUrls(token.children ?? [])];
  });

/** Lists the files that a Markdown page links to or shows. `from` is the page's own path. */
export const listLinkedFiles = (page: string, from: string): string[] =>
  listUrls(parsePage(page).tokens).flatMap((url) => findLinkTarget(url, from)?.file ?? []);

import { unescape } from 'node:querystring';
import MarkdownIt from 'markdown-it';
import { normalizeLineEnds } from '../util/normalize-line-ends.ts';

const markdown = new MarkdownIt({ html: true });
export type Token = ReturnType<typeof markdown.parse>[number];

export type Link = { readonly href: string; readonly line: number };

export type CodeFence = {
  readonly info: string;
  readonly content: string;
  /** `open` and `close` are the 1-based line numbers of the opening and closing fences. */
  readonly open: number;
  readonly close: number;
};

/** A Markdown heading. `mark` is its HTML tag, from `h1` to `h6`. */
export type Heading = { readonly mark: string; readonly text: string; readonly anchor: string };

export type MarkdownPage = {
  readonly tokens: readonly Token[];
  readonly headings: ReadonlyMap<Token, Heading>;
  /** The front matter's fields, or undefined if the page has no front matter. */
  readonly front: ReadonlyMap<string, string> | undefined;
  readonly anchors: ReadonlySet<string>;
  readonly links: readonly Link[];
  readonly fences: readonly CodeFence[];
};

export function parsePage(source: string): MarkdownPage {
  const text = normalizeLineEnds(source);
  const block = /^---\n([\s\S]*?\n)?---\n/.exec(text);
  // Replace the front matter with blank lines to preserve line numbers.
  const blank = '\n'.repeat((block?.[0].split('\n').length ?? 1) - 1);
  const body = blank + text.slice(block?.[0].length ?? 0);
  const tokens = markdown.parse(body, {});
  const headings = nameHeadings(tokens);
  return {
    tokens,
    headings,
    front: block ? parseFrontMatter(block[1] ?? '') : undefined,
    anchors: findAnchors(tokens, headings),
    links: findLinks(tokens, body.split('\n')),
    fences: findFences(tokens),
  };
}

const withoutHtml = new MarkdownIt();

/**
 * Lists a page's code blocks, including those inside HTML, such as a comment. Those aren't rendered
 * as code, but are still published. A block may be listed twice.
 */
export const listAllFences = (source: string): CodeFence[] =>
  [markdown, withoutHtml].flatMap((parser) => findFences(parser.parse(source, {})));

/**
 * Renders the Markdown in <summary> elements, such as a hint's question. The parser doesn't process
 * Markdown inside HTML blocks.
 */
export const renderSummaries = (block: string): string =>
  block.replaceAll(/(?<=<summary>).*?(?=<\/summary>)/gs, (text) => markdown.renderInline(text));

function parseFrontMatter(lines: string): ReadonlyMap<string, string> {
  const pairs = [...lines.matchAll(/^([\w-]+):[ \t]*(.*)$/gm)];
  return new Map(
    pairs.map(([, key = '', value = '']) => [key, value.replace(/^(['"])(.*)\1$/, '$2').trim()]),
  );
}

/** Converts a heading to an anchor the same way that GitHub does. */
export const headingAnchor = (heading: string): string =>
  heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\p{Pc}\- ]/gu, '')
    .replaceAll(' ', '-');

/** Assigns an anchor to each heading. Duplicates get a numeric suffix. */
function nameHeadings(tokens: readonly Token[]): ReadonlyMap<Token, Heading> {
  const anchors = new Set<string>();
  const headings = new Map<Token, Heading>();
  for (const [index, token] of tokens.entries()) {
    if (token.type !== 'heading_open') continue;
    const words = tokens[index + 1]?.children?.filter(
      ({ type }) => type === 'text' || type === 'code_inline',
    );
    const text = (words ?? []).map(({ content }) => content).join('');
    const name = headingAnchor(text);
    let anchor = name;
    for (let copy = 1; anchors.has(anchor); copy++) anchor = `${name}-${copy}`;
    anchors.add(anchor);
    headings.set(token, { mark: token.tag, text, anchor });
  }
  return headings;
}

function findAnchors(
  tokens: readonly Token[],
  headings: MarkdownPage['headings'],
): ReadonlySet<string> {
  const named = [...headings.values()].map(({ anchor }) => anchor);
  return new Set([...named, ...tokens.flatMap(listHtmlAnchors)]);
}

/** The anchors that a token defines in HTML, such as `<a id="old-name"></a>`. */
export const listHtmlAnchors = (token: Token): string[] =>
  [...findHtml(token).matchAll(/\b(?:id|name)="([^"]*)"/g)].map(([, id = '']) => id);

/** Returns how many <details> elements a token opens, minus how many it closes. */
export const measureFoldChange = ({ type, content }: Token): number =>
  type === 'html_block' ? content.split('<details').length - content.split('</details>').length : 0;

const isAnchorsOnly = ({ type, content }: Token): boolean =>
  type.startsWith('paragraph_') || /^(<a id="[^"]*"><\/a>\s*)+$/.test(content);

/**
 * Finds the section that an anchor points to, and returns its heading's opening token. An `<a id>`
 * directly above a heading points to that heading. Otherwise, it points to the enclosing section.
 */
export function findHeadingToken(
  { tokens, headings }: MarkdownPage,
  anchor: string,
): Token | undefined {
  const index = tokens.findIndex(
    (token) => headings.get(token)?.anchor === anchor || listHtmlAnchors(token).includes(anchor),
  );
  if (index < 0) return undefined;
  const next = tokens.slice(index).find((token) => !isAnchorsOnly(token));
  if (next && headings.has(next)) return next;
  return tokens.slice(0, index).findLast((token) => headings.has(token));
}

const findHtml = ({ type, content, children }: Token): string =>
  type === 'html_block' || type === 'html_inline'
    ? content
    : (children ?? []).map(findHtml).join('');

function findLinks(tokens: readonly Token[], lines: readonly string[]): Link[] {
  let [first, end] = [0, 0];
  return tokens.flatMap((token) => {
    // Table cells have no line numbers, so use the line numbers of the enclosing row.
    [first, end] = token.map ?? [first, end];
    const marked = (token.children ?? []).map(
      (child) => child.attrGet('href') ?? child.attrGet('src'),
    );
    const html = [...findHtml(token).matchAll(/\b(?:href|src)="([^"]*)"/g)].map(([, href]) => href);
    return [...marked, ...html].flatMap((encoded) => {
      if (encoded === undefined || encoded === null) return [];
      const href = unescape(String(encoded));
      const inBlock = lines.slice(first, end).findIndex((line) => line.includes(href));
      return [{ href, line: first + Math.max(inBlock, 0) + 1 }];
    });
  });
}

function findFences(tokens: readonly Token[]): CodeFence[] {
  return tokens.flatMap(({ type, info, content, map }) =>
    type === 'fence' && map
      ? [{ info: info.trim(), content, open: map[0] + 1, close: map[1] }]
      : [],
  );
}

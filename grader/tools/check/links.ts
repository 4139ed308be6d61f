/**
 * Checks the links in Markdown files. It uses the site's parser instead of remark, so that both
 * compute the same anchors.
 */
import path from 'node:path';
import { parsePage, type MarkdownPage } from '../../publish/markdown.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

export type MarkdownPages = ReadonlyMap<string, MarkdownPage>;

export const parsePages = (tree: FileTree): MarkdownPages =>
  new Map(
    tree.files
      .filter((file) => file.endsWith('.md'))
      .map((file) => [file, parsePage(tree.read(file))]),
  );

/** Checks that every relative link points to an existing file and anchor. */
export function checkLinks(tree: FileTree, pages = parsePages(tree)): Problem[] {
  return [...pages].flatMap(([file, page]) =>
    page.links.flatMap(({ href, line }) => {
      const text = findLinkProblem(href, file, tree, pages);
      return text === undefined ? [] : [{ file, line, text }];
    }),
  );
}

function findLinkProblem(
  href: string,
  from: string,
  tree: FileTree,
  pages: MarkdownPages,
): string | undefined {
  if (/^([a-z][a-z+.-]*:|\/\/)/i.test(href)) return undefined;
  const [, written = '', anchor] = /^([^#]*)(?:#(.*))?$/s.exec(href) ?? [];
  if (written.startsWith('/'))
    return `links to "${href}". Write a path that is relative to this file.`;
  const target =
    written === '' ? from : path.posix.join(path.posix.dirname(from), written).replace(/\/$/, '');
  if (!pathExists(target, tree)) return `links to "${href}", but there is no ${target}.`;
  if (anchor === undefined) return undefined;
  return findAnchorProblem(target, anchor, pages);
}

const pathExists = (target: string, { files }: FileTree): boolean =>
  target === '.' || files.some((file) => file === target || file.startsWith(`${target}/`));

/** Returns an error message if the target page has no such anchor. */
export function findAnchorProblem(
  target: string,
  anchor: string,
  pages: MarkdownPages,
): string | undefined {
  const page = pages.get(target);
  if (!page || page.anchors.has(anchor)) return undefined;
  const near = [...page.anchors].find((one) => one.includes(anchor) || anchor.includes(one));
  const hint = near === undefined ? '' : ` Did you mean "#${near}"?`;
  return `points to "#${anchor}", but no heading of ${target} is called so.${hint}`;
}

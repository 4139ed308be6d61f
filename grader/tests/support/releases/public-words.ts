/** Lists user-facing names from commands, links and reports, such as `flag grade --json`. */
import fs from 'node:fs';
import path from 'node:path';
import { parsePages } from '../../../tools/check/links.ts';
import { readTree } from '../../../tools/check/tree.ts';

export const listCommands = (root: string): string[] =>
  Object.keys(
    (JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8')) as { scripts: object })
      .scripts,
  );

/** The notes that scenarios, rules and reports point to. */
const LINKED_PAGES = /^notes\/(\d\d-[^/]+|glossary|papers)\.md$/;

export const listAnchors = (root: string): string[] =>
  [...parsePages(readTree(root))]
    .filter(([file]) => LINKED_PAGES.test(file))
    .flatMap(([file, { anchors }]) => [...anchors].map((anchor) => `anchor ${file} ${anchor}`));

/** Each page of a built site, with the anchors of its headings. */
export const listAddresses = (site: string): string[] =>
  fs
    .readdirSync(site)
    .filter((name) => name.endsWith('.html'))
    .toSorted()
    .map((name) => {
      const html = fs.readFileSync(path.join(site, name), 'utf8');
      const anchors = [...html.matchAll(/<h\d[^>]* id="([^"]+)"/g)].map(([, id]) => id);
      return [name, ...anchors].join(' ');
    });

/** Lists the field paths in a JSON value, such as `scenarios.failure.seed.number`. */
export function listFields(value: unknown, at = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((one) => listFields(one, at)))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, one]) => [
    at + name,
    ...listFields(one, `${at}${name}.`),
  ]);
}

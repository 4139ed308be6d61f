import { html } from './elements.ts';

export type WordLinker = (text: string) => (Node | string)[];

/**
 * Creates a function that links the first use of each glossary term in a report. It copies the URL
 * and definition from the links in the Help dialog.
 */
export function createWordLinker(): WordLinker {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('#report-words a')];
  const unlinked = new Map(links.map((link) => [link.text, link]));
  return (text) =>
    text.split(/((?<![\w-])[a-z]+(?![\w-]))/).map((word) => {
      const link = unlinked.get(word) ?? unlinked.get(word.replace(/s$/, ''));
      if (!link) return word;
      unlinked.delete(link.text);
      const { href, title } = link;
      return html('a', { class: 'term', href, title, target: '_blank' }, word);
    });
}

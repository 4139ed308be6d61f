import { escapeHtml } from '../viewer/file/escape-html.ts';

/** A string of HTML that must not be escaped again. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Part = string | number | Html | undefined | readonly Part[];

const toText = (part: Part): string => {
  if (part === undefined) return '';
  if (part instanceof Html) return part.text;
  return typeof part === 'object' ? part.map(toText).join('') : escapeHtml(String(part));
};

/** Strips the template's source indentation, which the output doesn't need. */
const withoutIndents = (text: string): string => text.replace(/\n\s+/g, '\n');

/**
 * A template tag that escapes interpolated values unless they are `Html`. Write complete elements
 * in each template, because the code formatter closes any open tags.
 */
export const html = (texts: TemplateStringsArray, ...parts: readonly Part[]): Html =>
  new Html(String.raw({ raw: texts.map(withoutIndents) }, ...parts.map(toText)));

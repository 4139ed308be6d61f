import { SugarHigh, tokenize } from 'sugar-high/core';
import * as typescript from 'sugar-high/lang/typescript';
import { html, type Html } from './html.ts';

/** CSS classes by token type. Other tokens are left as plain text to keep the pages small. */
const CLASSES: Readonly<Record<string, string>> = {
  keyword: 'k',
  string: 's',
  comment: 'c',
  class: 't',
};

/** Highlights TypeScript code by wrapping tokens in `span` elements. */
export function highlightCode(code: string): Html {
  const pieces: { name: string | undefined; text: string }[] = [];
  for (const [type, text] of tokenize(code, typescript)) {
    const name = CLASSES[SugarHigh.TokenTypes[type] ?? ''];
    const last = pieces.at(-1);
    if (last && last.name === name) last.text += text;
    else pieces.push({ name, text });
  }
  return html`${pieces.map(({ name, text }) =>
    name === undefined ? text : html`<span class="${name}">${text}</span>`,
  )}`;
}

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

type Piece = { readonly name: string | undefined; text: string };

function splitCode(code: string): Piece[] {
  const pieces: Piece[] = [];
  for (const [type, text] of tokenize(code, typescript)) {
    const name = CLASSES[SugarHigh.TokenTypes[type] ?? ''];
    const last = pieces.at(-1);
    if (last && last.name === name) last.text += text;
    else pieces.push({ name, text });
  }
  return pieces;
}

const renderPiece = ({ name, text }: Piece): Html | string =>
  name === undefined || text === '' ? text : html`<span class="${name}">${text}</span>`;

/** Highlights TypeScript code by wrapping tokens in `span` elements. */
export const highlightCode = (code: string): Html => html`${splitCode(code).map(renderPiece)}`;

/** Like `highlightCode`, but returns each line separately, with its indentation as plain text. */
export function highlightLines(code: string): Html[] {
  const lines: (Html | string)[][] = [[]];
  for (const { name, text } of splitCode(code))
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0) lines.push([]);
      const start = line.search(/[^ ]|$/);
      lines.at(-1)?.push(line.slice(0, start), renderPiece({ name, text: line.slice(start) }));
    }
  return lines.map((pieces) => html`${pieces}`);
}

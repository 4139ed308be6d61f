/**
 * The sandbox rejects `import(`, `eval(`, `<!--` and `-->` wherever they occur in the source. This
 * rewrites a bundle's literals and method names to avoid that text, without changing their values.
 */
import { parse, type AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import { hasRefusedText } from './refused-text.ts';

/** Matches one character of each rejected text. */
const REFUSED_CHARACTER = /(?<=--)>|!(?<=<!)(?=--)|p(?<=imp)(?=ort\s*[(/])|v(?<=ev)(?=al\s*\()/g;

const escapeText = (text: string): string =>
  text.replaceAll(REFUSED_CHARACTER, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);

/** Returns no nodes if there is nothing to escape, or if the bundle doesn't parse. */
function listNodes(code: string): AnyNode[] {
  const nodes: AnyNode[] = [];
  if (!hasRefusedText(code)) return nodes;
  try {
    full(parse(code, { ecmaVersion: 'latest' }), (node) => {
      nodes.push(node);
      if (node.type === 'ObjectPattern') nodes.push(...node.properties);
    });
  } catch {
    return [];
  }
  return nodes;
}

/** A tag can read its template's raw text, so the bundler has to turn that into strings first. */
export const hasRefusedTaggedTemplate = (code: string): boolean =>
  listNodes(code).some(
    (node) =>
      node.type === 'TaggedTemplateExpression' &&
      node.quasi.quasis.some(({ value }) => hasRefusedText(value.raw)),
  );

type Edit = { readonly start: number; readonly end: number; readonly text: string };

function findEdit(node: AnyNode, code: string): Edit | undefined {
  const escape = ({ start, end }: AnyNode, following = ''): Edit => {
    const escaped = escapeText(code.slice(start, end) + following);
    return { start, end, text: escaped.slice(0, escaped.length - following.length) };
  };

  if (node.type === 'Literal' && node.regex) {
    const { pattern, flags } = node.regex;
    if (!hasRefusedText(pattern)) return undefined;
    // An escape would change a range such as `[!--]`, and the program may have its own `RegExp`.
    const text = `(new (/./.constructor)(${escapeText(JSON.stringify(pattern))}, "${flags}"))`;
    return { start: node.start, end: node.end, text };
  }
  if (node.type === 'Literal' || node.type === 'TemplateElement') return escape(node);

  // The walk skips the keys that aren't computed.
  if (!('computed' in node && 'key' in node) || node.computed) return undefined;
  return escape(node.key, node.value?.start === node.key.end ? '(' : '');
}

/** Keeps every line number, and leaves real `import()` and `eval()` calls to be rejected. */
export function escapeLiterals(code: string): string {
  const edits = listNodes(code).flatMap((node) => findEdit(node, code) ?? []);
  let escaped = '';
  let copied = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    if (text === code.slice(start, end)) continue;
    escaped += code.slice(copied, start) + text;
    copied = end;
  }
  return escaped + code.slice(copied);
}

import { hashText } from '../../../labs/harness/data/random.ts';

/** Matches a comment, a string, a name or any other character, except for `,` and `;`. */
const TOKEN = /\/\/.*|\/\*[^]*?\*\/|(['"])((?:\\.|(?!\1)[^\\\n])*)\1|([A-Za-z_$][\w$]*)|[^\s,;]/g;

/** Drops comments and layout, and replaces each name with the order of its first appearance. */
function outlineCode(text: string): string {
  const names = new Map<string, number>();
  const tokens = [...text.matchAll(TOKEN)].flatMap(([token, quote, content, name]) => {
    if (/^\/[/*]/.test(token)) return [];
    if (name === undefined) return quote ? `'${content}'` : token;
    if (!names.has(name)) names.set(name, names.size);
    return `#${names.get(name)}`;
  });
  return tokens.join(' ');
}

/** Hashes a program's files, so that comments, layout and consistent renaming don't matter. */
export function fingerprintCode(files: ReadonlyMap<string, string>): string {
  const outlines = [...files.values()].map(outlineCode).filter(Boolean);
  return hashText(outlines.toSorted().join('\n')).toString(16);
}

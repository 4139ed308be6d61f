/** Finds the lines that a student has written since their last pass. */
import type { CodeFunction } from './recording.ts';

/** A program's files, by the paths that reports show. */
type SourceFiles = ReadonlyMap<string, string>;

export type ChangedLines = {
  /** The lines that appear nowhere in the old program. */
  readonly added: ReadonlySet<number>;
  /** The other lines that have a new neighbor, for example because a line was deleted. */
  readonly adjacent: ReadonlySet<number>;
};

const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const STRING = /(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\[^]|[^\\`])*`/;
const COMMENT_OR_STRING = new RegExp(`${COMMENT.source}|${STRING.source}|\\\\.`, 'g');
/** A word or a symbol, except for the punctuation that formatters add and remove. */
const TOKEN = /[\w$]+|[^\s(){},;'"`\\]/g;

/** Returns the tokens on each line of a file, without its comments. */
const tokenizeLines = (text: string): string[][] =>
  text
    .replaceAll(COMMENT_OR_STRING, (match) =>
      match.startsWith('/') ? match.replaceAll(/.+/g, ' ') : match,
    )
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .map((line) => line.match(TOKEN) ?? []);

const joinTokens = (tokens: readonly string[]): string => ` ${tokens.join(' ')} `;

/**
 * Compares two versions of a program. Unlike a diff, it searches the whole old program for each
 * line's tokens, so a function that was only rewrapped or moved counts as unchanged.
 */
export class CodeChanges {
  readonly #oldCode: string;
  readonly #tokensByFile: ReadonlyMap<string, readonly string[][]>;

  constructor(before: SourceFiles, now: SourceFiles) {
    const edited = [...now].filter(([file, text]) => before.get(file) !== text);
    this.#oldCode = joinTokens([...before.values()].flatMap(tokenizeLines).flat());
    this.#tokensByFile = new Map(edited.map(([file, text]) => [file, tokenizeLines(text)]));
  }

  #isNew(tokens: readonly string[]): boolean {
    return !this.#oldCode.includes(joinTokens(tokens));
  }

  /** A function outside the compared files, such as one in an earlier lab, has no changes. */
  findChangedLines({ file, first, lines }: CodeFunction): ChangedLines {
    const code = (this.#tokensByFile.get(file) ?? [])
      .slice(first - 1, first - 1 + lines.length)
      .map((tokens, i) => ({ tokens, line: first + i }))
      .filter(({ tokens }) => tokens.length > 0);

    const added = new Set<number>();
    const adjacent = new Set<number>();
    for (const [i, { tokens, line }] of code.entries()) {
      const neighborhood = code.slice(Math.max(0, i - 1), i + 2);
      if (this.#isNew(tokens)) added.add(line);
      else if (this.#isNew(neighborhood.flatMap((near) => near.tokens))) adjacent.add(line);
    }
    return { added, adjacent };
  }
}

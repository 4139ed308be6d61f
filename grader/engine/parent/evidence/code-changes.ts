/** Finds the lines that a student has written since their last pass. */
import { blankInertCode } from './blank-inert-code.ts';
import type { CodeFunction } from '../../protocol/recording.ts';

/** A program's files, by the paths that reports show. */
type SourceFiles = ReadonlyMap<string, string>;

export type ChangedLines = {
  /** The lines that appear nowhere in the old program. */
  readonly added: ReadonlySet<number>;
  /** The other lines that have a new neighbor, for example because a line was deleted. */
  readonly adjacent: ReadonlySet<number>;
};

/** A word or a symbol, except for the punctuation that formatters add and remove. */
const TOKEN = /[\w$]+|[^\s(){},;'"`\\]/g;

/** Returns the tokens on each line of each file, without comments, prints and types. */
const tokenizeFiles = (files: SourceFiles): string[][][] =>
  blankInertCode([...files.values()]).map((text) =>
    text.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => line.match(TOKEN) ?? []),
  );

const joinTokens = (tokens: readonly string[]): string => ` ${tokens.join(' ')} `;

/**
 * Compares two versions of a program. Unlike a diff, it searches the whole old program for each
 * line's tokens, so a function that was only rewrapped or moved counts as unchanged.
 */
export class CodeChanges {
  readonly #oldCode: string;
  readonly #tokensByFile: ReadonlyMap<string, readonly string[][]>;

  constructor(before: SourceFiles, now: SourceFiles) {
    const tokens = tokenizeFiles(now);
    this.#oldCode = joinTokens(tokenizeFiles(before).flat(2));
    this.#tokensByFile = new Map([...now.keys()].map((file, i) => [file, tokens[i] ?? []]));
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

export type FindChanges = (failedStep: string) => CodeChanges | undefined;

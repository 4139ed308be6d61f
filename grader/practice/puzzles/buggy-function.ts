/**
 * Copies a buggy function from a mutant (a solution with a planted bug) into the solution's source,
 * to make a debugging puzzle. This handles solutions that collect their key functions in an object,
 * so that a mutant can override one: `{ ...raftDecisions, isMajority: buggyVersion }`.
 */
import { formatCode } from '../../course/formatter.ts';

export type BuggyFunction = {
  readonly name: string;
  readonly parameters: string;
  readonly body: string;
};

/** Captures `(…) {…}` from `function name(…) {…}`, or `(…) => …` from `const name = (…) => …;`. */
const matchFunction = (source: string, name: string): RegExpExecArray | null =>
  new RegExp(
    `^(?:export )?(?:function ${name}(?=\\()([\\s\\S]*?^\\})$|` +
      `const ${name}(?:: [\\w. ]+)? = (\\([\\s\\S]*?);$(?!\\n[ }]))`,
    'm',
  ).exec(source);

/**
 * Splits a function into its signature and a block body: `(a) => b` gives `(a)` and `{ return b;
 * }`. A block in the input must have a newline after its opening brace.
 */
function splitFunction(source: string): { signature: string; body: string } | undefined {
  const [, signature, arrow, block] =
    /^([\s\S]*?)(?: =>\s+([\s\S]+)| (\{\n[\s\S]+))$/.exec(source) ?? [];
  const body = block ?? (arrow?.startsWith('{\n') ? arrow : arrow && `{ return ${arrow}; }`);
  return signature === undefined || body === undefined ? undefined : { signature, body };
}

/** Matches `{ ...raftDecisions, name: value })`, capturing the indent, name and value. */
const OVERRIDE = /\{(\s+)\.\.\.\w+Decisions,\s+(\w+): ([\s\S]*?),?\s+\}\)(?:;|\.start)/;

/** Returns the function that a mutant replaces, if that is the mutant's only change. */
export function readBuggyFunction(mutantSource: string): BuggyFunction | undefined {
  const [, indent = '', name = '', value = ''] = OVERRIDE.exec(mutantSource) ?? [];
  // Give up if the mutant overrides a second function, which would follow at the same indent.
  if (indent.startsWith('\n') && new RegExp(`,${indent}\\w`).test(value)) return undefined;
  const match = /^\w+$/.test(value) ? matchFunction(mutantSource, value) : undefined;
  const parts = splitFunction(match?.[1] ?? match?.[2] ?? value);
  if (!parts || /^class /m.test(mutantSource) || /Decisions\b/.test(parts.body)) return undefined;
  return { name, parameters: parts.signature, body: parts.body };
}

const listIdentifiers = (source: string): string[] => source.match(/\b[a-z]\w*/g) ?? [];

/**
 * Returns the edit that replaces a module's function with the buggy one. Returns undefined if the
 * module doesn't declare the function, or uses different parameter names.
 */
export async function createReplacementEdit(
  moduleSource: string,
  { name, parameters, body }: BuggyFunction,
): Promise<{ from: number; to: number; text: string } | undefined> {
  const match = matchFunction(moduleSource, name);
  const original = match && splitFunction(match[1] ?? match[2] ?? '');
  if (!match || !original) return undefined;
  const used = listIdentifiers(parameters).filter((param) => listIdentifiers(body).includes(param));
  // Skip functions that ignore their arguments (too obvious) or that destructure an array.
  if (
    used.length === 0 ||
    parameters.includes('[') ||
    used.some((param) => !listIdentifiers(original.signature).includes(param))
  )
    return undefined;
  const source = `export function ${name}${original.signature} ${body}`;
  const code = await formatCode('decision.ts', source);
  return { from: match.index, to: match.index + match[0].length, text: code.trimEnd() };
}

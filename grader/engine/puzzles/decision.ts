/**
 * Builds puzzles from mutants that replace one function in a table of decision functions, such as
 * `raftDecisions`. The puzzle has the buggy function in place of the solution's declaration.
 */
import { formatCode } from '../install/formatter.ts';

/** The source of a decision function, split into its parameter list and its body. */
export type Decision = {
  readonly name: string;
  readonly parameters: string;
  readonly body: string;
};

/** Finds the top-level function `name`, captured as `(…) => …` or `(…): Result {…}`. */
const findDeclaration = (text: string, name: string): RegExpExecArray | null =>
  new RegExp(
    `^(?:export )?(?:function ${name}(?=\\()([\\s\\S]*?^\\})$|` +
      `const ${name}(?:: [\\w. ]+)? = (\\([\\s\\S]*?);$(?!\\n[ }]))`,
    'm',
  ).exec(text);

/** Splits a function's source into its signature and a block body. */
function splitFunction(text: string): { head: string; body: string } | undefined {
  const [, head, arrow, block] = /^([\s\S]*?)(?: =>\s+([\s\S]+)| (\{\n[\s\S]+))$/.exec(text) ?? [];
  const body = block ?? (arrow?.startsWith('{\n') ? arrow : arrow && `{ return ${arrow}; }`);
  return head === undefined || body === undefined ? undefined : { head, body };
}

const TABLE = /\{(\s+)\.\.\.\w+Decisions,\s+(\w+): ([\s\S]*?),?\s+\}\)(?:;|\.start)/;

/** Returns the decision function that a mutant replaces, if that is the mutant's only change. */
export function readDecision(mutant: string): Decision | undefined {
  const [, margin = '', name = '', value = ''] = TABLE.exec(mutant) ?? [];
  if (margin.startsWith('\n') && new RegExp(`,${margin}\\w`).test(value)) return undefined;
  const declared = /^\w+$/.test(value) ? findDeclaration(mutant, value) : undefined;
  const found = splitFunction(declared?.[1] ?? declared?.[2] ?? value);
  if (!found || /^class /m.test(mutant) || /Decisions\b/.test(found.body)) return undefined;
  return { name, parameters: found.head, body: found.body };
}

const listNames = (text: string): string[] => text.match(/\b[a-z]\w*/g) ?? [];

/**
 * Returns the edit that writes a buggy decision function into `module`. Returns undefined if the
 * module doesn't declare the function, or uses different parameter names.
 */
export async function writeDecision(
  module: string,
  { name, parameters, body }: Decision,
): Promise<{ from: number; to: number; text: string } | undefined> {
  const declared = findDeclaration(module, name);
  const original = declared && splitFunction(declared[1] ?? declared[2] ?? '');
  if (!declared || !original) return undefined;
  const used = listNames(parameters).filter((one) => listNames(body).includes(one));
  // Skip functions that ignore their arguments (too obvious) or that destructure an array.
  if (
    used.length === 0 ||
    parameters.includes('[') ||
    used.some((one) => !listNames(original.head).includes(one))
  )
    return undefined;
  const text = `export function ${name}${original.head} ${body}`;
  const code = await formatCode('decision.ts', text);
  return { from: declared.index, to: declared.index + declared[0].length, text: code.trimEnd() };
}

import type { CodeFence } from '../../publish/markdown.ts';
import type { MarkdownPages } from './links.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

/** Returns the output of `npm run play ARGS`. */
export type RunPlay = (args: readonly string[]) => Promise<string>;

export type SnippetOptions = {
  readonly playOutput: RunPlay;
  /** Update outdated snippets instead of reporting them. */
  readonly fix: boolean;
};

type FenceEdit = { readonly fence: CodeFence; readonly text: string };

/**
 * Checks that `file=` code blocks match their source, and that `run=` and `setup=` blocks match the
 * play's output.
 */
export async function checkSnippets(
  tree: FileTree,
  pages: MarkdownPages,
  { playOutput, fix }: SnippetOptions,
): Promise<Problem[]> {
  const problems: Problem[] = [];
  const outputs = new Map<string, Promise<string>>();
  const play = (args: string): Promise<string> => {
    const output = outputs.get(args) ?? playOutput(splitArguments(args));
    outputs.set(args, output);
    return output;
  };
  for (const [file, { fences }] of pages) {
    const edits: FenceEdit[] = [];
    for (const fence of fences) {
      if (isAnswerDiff(file, fence)) continue;
      const found = await loadSnippet(fence, tree, play);
      if (found === undefined) continue;
      if ('wrong' in found) problems.push({ file, line: fence.open, text: found.wrong });
      else if (found.text !== fence.content) edits.push({ fence, text: found.text });
    }
    if (fix && edits.length > 0) tree.write(file, applyEdits(tree.read(file), edits));
    else problems.push(...edits.map((edit) => describeDifference(file, edit)));
  }
  return problems;
}

/** A worked answer's diffs aren't excerpts. The tests of the answers apply them instead. */
const isAnswerDiff = (file: string, { info }: CodeFence): boolean =>
  /^solutions\/[^/]+\/steps\//.test(file) && info.startsWith('diff ');

/** Drops the first `--`, as npm does. */
const splitArguments = (args: string): string[] => {
  const all = args.split(/\s+/).filter((word) => word !== '');
  return all.includes('--') ? all.toSpliced(all.indexOf('--'), 1) : all;
};

function describeDifference(file: string, { fence, text }: FenceEdit): Problem {
  const has = fence.content.split('\n');
  const should = text.split('\n');
  const at = has.findIndex((line, index) => line !== should[index]);
  const line = fence.open + 1 + (at < 0 ? has.length - 1 : at);
  const hint = 'Run `npm run check -- --fix`, and read what changed.';
  const right = (should[at] ?? '').trim();
  return { file, line, text: `is not what "${fence.info}" gives (there: "${right}"). ${hint}` };
}

type SnippetText = { readonly text: string } | { readonly wrong: string };

/** A play's output, without the command for the next play, since a note has its own order. */
const quoteRun = (output: string): string => output.replace(/^next: npm run play .*$/m, '');

/**
 * A play's opening and its question: the first two paragraphs of its output that aren't timelines,
 * which are indented. The opening's last line, which says whose code ran, is left out.
 */
const quoteSetup = (output: string): string =>
  output
    .replace(/^\([^\n]*the\s+same\s+run\s+every\s+time[^)]*\)\n/m, '')
    .split('\n\n')
    .filter((paragraph) => !paragraph.startsWith(' '))
    .slice(0, 2)
    .join('\n\n');

/** Returns a code block's expected text, or undefined if it doesn't quote a file or a play. */
async function loadSnippet(
  { info }: CodeFence,
  tree: FileTree,
  play: (args: string) => Promise<string>,
): Promise<SnippetText | undefined> {
  const [, kind, run] = /^text\s+(run|setup)="([^"]*)"$/.exec(info) ?? [];
  if (run !== undefined) {
    const quote = kind === 'setup' ? quoteSetup : quoteRun;
    return play(run).then(
      (output) => ({ text: `${quote(output).trimEnd()}\n` }),
      (error: unknown) => ({ wrong: `runs "npm run play ${run}", which fails: ${String(error)}` }),
    );
  }
  const [, file, region] = /^\w+\s+file=(\S+?)(?:#(\S+))?$/.exec(info) ?? [];
  if (file === undefined)
    return /\b(file|run|setup)=/.test(info) ? { wrong: describeBadFence(info) } : undefined;
  if (!tree.files.includes(file)) return { wrong: `names ${file}, which is not there.` };
  return extractRegion(tree.read(file), file, region);
}

const describeBadFence = (info: string): string =>
  `begins with "${info}". Write \`ts file=PATH#region\` or \`text run="ARGS"\`.`;

const REGION_MARK = /^\s*\/\/ #(?:end)?region\b/;

/**
 * Returns the lines between `// #region name` and `// #endregion name`, or the whole file if there
 * is no name. Region markers and common indentation are removed.
 */
export function extractRegion(source: string, file: string, name?: string): SnippetText {
  const lines = source.trimEnd().split(/\r?\n/);
  const at = (mark: string) => lines.findIndex((line) => line.trim() === `// #${mark} ${name}`);
  const [first, last] = name === undefined ? [-1, lines.length] : [at('region'), at('endregion')];
  if (name !== undefined && (first < 0 || last < first)) {
    const marks = `\`// #region ${name}\` … \`// #endregion ${name}\``;
    return { wrong: `names #${name}, but ${file} has no ${marks}.` };
  }
  const inside = lines.slice(first + 1, last).filter((line) => !REGION_MARK.test(line));
  const indents = inside.filter((line) => line.trim() !== '').map((line) => line.search(/\S/));
  const indent = Math.min(...indents);
  return { text: `${inside.map((line) => line.slice(indent)).join('\n')}\n` };
}

/** Replaces the contents of code blocks from the bottom up, so that line numbers stay valid. */
function applyEdits(source: string, edits: readonly FenceEdit[]): string {
  const lines = source.split('\n');
  for (const { fence, text } of edits.toReversed()) {
    const indent = /^\s*/.exec(lines[fence.open - 1] ?? '')?.[0] ?? '';
    const content = text
      .trimEnd()
      .split('\n')
      .map((line) => (line === '' ? '' : indent + line));
    lines.splice(fence.open, fence.close - fence.open - 1, ...content);
  }
  return lines.join('\n');
}

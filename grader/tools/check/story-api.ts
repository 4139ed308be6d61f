/** Generates the story API reference from doc comments. It relies on the formatter's layout. */
import { LABS } from '../../labs/index.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

const PAGE = 'docs/story-api.md';
const INTRO = `# Story API

<!-- Generated from doc comments by: npm run check story-api -- --fix -->

The members of \`story\` in each lab. \`NodeId\` is a string, and \`Millis\` is a number of
virtual milliseconds. To see the fields of any other type, hover over it or go to its definition in
your editor. See [Stories and faults](story.md) for scenario fields, events and \`story.nemesis\`.`;

const CLASS = /^export class (\w*Story|Puppet)\b(?: extends (\w+))? \{\n([^]*?)^\}/m;
const COMMENT = / {2}\/\*\*((?:(?!\*\/)[^])*)\*\/\n/;
/** Matches a class member's declaration, up to its body or semicolon. */
const DECLARATION = / {2}(\w[^]*?)(?:(?<![:=&]) \{| =>|(?<=^ {2}\S.*|=\n.*);)$/;
const MEMBER = new RegExp(`^(?:${COMMENT.source})?${DECLARATION.source}`, 'gm');

const flattenComment = (comment: string): string =>
  comment
    .replaceAll(/^\s*\*/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();

const flattenSignature = (code: string): string =>
  code
    .replaceAll(/^\s*\*(?!\/)|(?<!: |= )\b(readonly|async) |this\.#?/gm, '')
    .replaceAll(/\/\/.*/g, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<=\() |,? (?=\))|[,;](?= \})|(?<== )\| /g, '')
    .trim();

type Member = { readonly signature: string; readonly comment: string };

/** Lists a class body's public members. Overrides are documented in their base class. */
const listMembers = (body: string): Member[] =>
  [...body.matchAll(MEMBER)]
    .map(([, comment = '', code = '']) => ({
      signature: flattenSignature(code)
        .replace(/^get (\w+)\(\)/, '$1')
        .replace(/^(\w+) = \(/, '$1(')
        .replace(/^(\w+) = new (.*)\(\)$/, '$1: $2')
        .replace(/^(\w+(: [^=]*)?) = .*/, '$1'),
      comment: flattenComment(comment),
    }))
    .filter(({ signature }) => !/^(#|(protected|override|constructor)\b)/.test(signature))
    .filter(({ comment }) => !comment.startsWith('@internal'));

function formatClass(tree: FileTree, file: string, problems: Problem[]): string[] {
  const [, name, base = 'Story', body] = CLASS.exec(tree.read(file)) ?? [];
  if (body === undefined) return [];
  const lab = LABS.find(({ folder }) => file.includes(folder));
  const members = listMembers(body);
  for (const { signature, comment } of members)
    if (!comment) problems.push({ file, text: `${signature} needs a doc comment.` });
  const rows = members.map(({ signature, comment }) => `- \`${signature}\` – ${comment}`);
  return [
    lab ? `## Lab ${lab.id.slice(3)}: ${name}` : '## Every lab',
    ...(base === 'Story' ? [] : [`Also has the members of \`${base}\`.`]),
    ...(lab
      ? [`[types.ts](../labs/${lab.folder}/types.ts) defines the lab's messages and results.`]
      : []),
    rows.join('\n'),
  ];
}

/** Checks that every public member has a comment, and that the page is up to date. */
export function checkStoryApi(tree: FileTree, fix: boolean): Problem[] {
  const problems: Problem[] = [];
  const stories = tree.files.filter((file) => /^grader\/(kit|labs)\/.*\bstory\.ts$/.test(file));
  const puppets = tree.files.filter((file) => file.endsWith('/story/puppet.ts'));
  const sections = [...stories.toSorted(), ...puppets].flatMap((file) =>
    formatClass(tree, file, problems),
  );
  const page = `${[INTRO, ...sections].join('\n\n')}\n`;
  if (tree.files.includes(PAGE) && tree.read(PAGE) === page) return problems;
  if (fix) tree.write(PAGE, page);
  else problems.push({ file: PAGE, text: 'is out of date. Run: npm run check story-api -- --fix' });
  return problems;
}

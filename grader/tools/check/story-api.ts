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

/** The members that open a class's section, in the order in which a scenario uses them. */
const ESSENTIALS: Readonly<Record<string, string>> = {
  Story: 'nemesis sleep until note witness on vary dice',
  BankStory: `addBank addClients deposit balance call matchCalls dropReplies isExecuted books
    waitForCalls`,
  MapReduceStory: `startJob workers isMapping isRunning mappedInputs untilOrDone isDone untilDone
    finishJob`,
  RaftStory: `startServers waitForLeader makeLeader otherServers propose waitForApply commit crash
    restart nemesis healCluster`,
  KvStory: `startServers startClients waitForLeader put append get waitForProgress crash restart
    settle`,
  ShardStory: 'startCluster startClients join leave move map put get waitForProgress settle',
  GossipStory: `startReplicas add remove put read untilShown untilShownEverywhere partition restart
    healAndRead`,
  ProjectStory: 'startServers get put cas propose waitFor isClaimed restart kill heal',
};
/** The page also lists these functions, if they are essential. */
const FUNCTIONS_FILE = 'grader/labs/lab3-raft/story/waits.ts';

const FUNCTION = /^\/\*\*((?:(?!\*\/)[^])*)\*\/\nexport function ([^]*?) \{$/gm;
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

const listFunctions = (source: string): Member[] =>
  [...source.matchAll(FUNCTION)].map(([, comment = '', code = '']) => ({
    signature: flattenSignature(code),
    comment: `${flattenComment(comment)} This is a function; import it from \`#kit/lab3\`.`,
  }));

type StoryClass = {
  readonly file: string;
  readonly name: string;
  readonly base: string | undefined;
  readonly members: readonly Member[];
};

function readClass(tree: FileTree, file: string): StoryClass[] {
  const [, name = '', base, body] = CLASS.exec(tree.read(file)) ?? [];
  return body === undefined ? [] : [{ file, name, base, members: listMembers(body) }];
}

function listWithInherited(name: string | undefined, classes: readonly StoryClass[]): Member[] {
  const found = classes.find((one) => one.name === name);
  return found ? [...found.members, ...listWithInherited(found.base, classes)] : [];
}

function findEssentials(
  { name, file }: StoryClass,
  available: readonly Member[],
  problems: Problem[],
): Member[] {
  return (ESSENTIALS[name]?.split(/\s+/) ?? []).flatMap((wanted) => {
    const member = available.find(({ signature }) => /^\w+/.exec(signature)?.[0] === wanted);
    if (!member) problems.push({ file, text: `has no ${wanted}, which story-api.ts lists.` });
    return member ?? [];
  });
}

const formatMembers = (members: readonly Member[]): string =>
  members.map(({ signature, comment }) => `- \`${signature}\` – ${comment}`).join('\n');

function formatClass({ file, name, base, members }: StoryClass, essentials: Member[]): string[] {
  const lab = LABS.find(({ folder }) => file.includes(folder));
  const inherited = (base ?? 'Story') === 'Story' ? '' : `, besides those of \`${base}\``;
  return [
    lab ? `## Lab ${lab.id.slice(3)}: ${name}` : '## Every lab',
    ...(lab
      ? [`[types.ts](../labs/${lab.folder}/types.ts) defines the lab's messages and results.`]
      : []),
    ...(essentials.length > 0
      ? [
          'Most scenarios need only these:',
          formatMembers(essentials),
          `The other members${inherited}:`,
        ]
      : [`The members${inherited}:`]),
    formatMembers(members.filter((member) => !essentials.includes(member))),
  ];
}

/** Checks that every public member has a comment, and that the page is up to date. */
export function checkStoryApi(tree: FileTree, fix: boolean): Problem[] {
  const problems: Problem[] = [];
  const stories = tree.files.filter((file) => /^grader\/(kit|labs)\/.*\bstory\.ts$/.test(file));
  const puppets = tree.files.filter((file) => file.endsWith('/story/puppet.ts'));
  const classes = [...stories.toSorted(), ...puppets].flatMap((file) => readClass(tree, file));
  const functions = listFunctions(tree.read(FUNCTIONS_FILE));
  const sections = classes.flatMap((one) => {
    for (const { signature, comment } of one.members)
      if (!comment) problems.push({ file: one.file, text: `${signature} needs a doc comment.` });
    const available = [...listWithInherited(one.name, classes), ...functions];
    return formatClass(one, findEssentials(one, available, problems));
  });
  const page = `${[INTRO, ...sections].join('\n\n')}\n`;
  if (tree.files.includes(PAGE) && tree.read(PAGE) === page) return problems;
  if (fix) tree.write(PAGE, page);
  else problems.push({ file: PAGE, text: 'is out of date. Run: npm run check story-api -- --fix' });
  return problems;
}

import { declareCommand } from '../../args/declare-command.ts';
import { declareCount } from '../../args/flag-values.ts';
import { GRADING_COMMANDS } from './grading.ts';
import {
  base,
  entry,
  LIKE_NODE_NEEDS_ENTRY,
  likeNode,
  ONE_PROGRAM,
  open,
  slower,
  solution,
} from './shared-flags.ts';

/** For students, in the order in which they need them. */
export const STUDENT_COMMANDS = {
  ...GRADING_COMMANDS,
  progress: declareCommand({
    purpose: 'Shows what is done, what comes next, and an estimate of the hours.',
    needs: 'labs',
    examples: [['', 'all labs']],
    refusesNames: 'npm run progress takes no names: it shows all labs.',
  }),
  journal: declareCommand({
    purpose: 'Keeps what was wrong, in a sentence: you will be glad to find it.',
    examples: [
      ['"It forgot its vote."', 'keeps a sentence, with the date'],
      ['', 'shows all that you have written'],
    ],
  }),
  hint: declareCommand({
    purpose: 'Gives the next hint about your last failure or your next step.',
    examples: [
      ['', 'your code, then similar bugs, then the solution'],
      ['3a-one-vote', 'about the failure of one scenario'],
      ['lab3b2', 'about one step'],
    ],
  }),
  explain: declareCommand({
    purpose: 'Explains a rule, and says what to read about it.',
    examples: [
      ['', 'lists all rules'],
      ['at-most-once', 'one rule'],
    ],
  }),
  notes: declareCommand({
    purpose: 'Opens the course in a browser: notes, labs, rules, your progress.',
    examples: [
      ['', 'shows it, until you press Ctrl-C'],
      ['-- --out site', 'writes it into a folder, for any web server'],
    ],
    flags: {
      out: { value: 'PATH', description: 'write the site into this folder' },
      repository: {
        value: 'URL',
        description: 'make the site for students, who clone the course from here',
      },
      url: {
        value: 'URL',
        description: 'where the site will be, for the picture in link previews',
      },
    },
    conflicts: [
      {
        flag: 'repository',
        needs: 'out',
        sentence: '--repository needs --out: npm run notes -- --out site --repository URL',
      },
      {
        flag: 'url',
        needs: 'out',
        sentence: '--url needs --out: npm run notes -- --out site --url URL',
      },
    ],
    refusesNames: 'npm run notes takes no names: the site has all notes and labs.',
  }),
  play: declareCommand({
    purpose: 'Shows a short run, and asks you what happens next.',
    examples: [
      ['lab1', 'the first run, which names the next one'],
      ['lab1 -- --story ghost', 'one run'],
    ],
    flags: {
      solution,
      entry,
      'like-node': likeNode,
      story: { value: 'ID', description: 'play this story' },
      all: { description: 'also show the nodes and messages that the story is not about' },
    },
    conflicts: [ONE_PROGRAM, LIKE_NODE_NEEDS_ENTRY],
  }),
  cluster: declareCommand({
    purpose: 'Runs your code as real processes, which you can kill and cut off.',
    needs: 'program',
    examples: [
      ['lab3', 'your Raft; or lab4, lab5, lab6'],
      ['lab7a', 'one part; or lab7b, lab7c'],
      ['lab3 -- --solution --nodes 5', 'five servers'],
    ],
    flags: {
      solution,
      entry,
      'like-node': likeNode,
      base,
      nodes: declareCount('start N servers; the default is 3', 7),
      slower,
      data: {
        value: 'DIR',
        description: 'keep the disks of the nodes here, for the next time too',
      },
    },
    conflicts: [ONE_PROGRAM, LIKE_NODE_NEEDS_ENTRY],
  }),
  'crash-test': declareCommand({
    purpose: 'Kills real servers while a client writes: is anything lost?',
    needs: 'program',
    examples: [
      ['lab3', 'your Raft, for minutes; or lab4, lab5'],
      ['lab3 -- --writes 500', 'a short one'],
    ],
    flags: {
      solution,
      entry,
      base,
      open,
      slower,
      writes: declareCount('make at least N writes; the default is 10,000'),
      kills: declareCount('kill N processes; the default is 10'),
    },
    conflicts: [ONE_PROGRAM],
  }),
  fix: declareCommand({
    purpose: 'Gives you programs with one wrong decision each, to find.',
    needs: 'labs',
    examples: [
      ['lab3', 'the next of ten; lab3b: of part B'],
      ['lab3 4', 'the fourth, as you have changed it'],
      ['lab3 4 -- --line raft.ts:160', 'names the line that is wrong'],
    ],
    flags: { line: { value: 'FILE:LINE', description: 'say which line is wrong' } },
  }),
  open: declareCommand({
    purpose: 'Runs the open tests, which you can read, and your own.',
    needs: 'labs',
    examples: [
      ['lab1', 'those of a lab, and yours in labs/lab1-rpc/mine/'],
      ['lab1b -- --ui', 'those of a part, in a browser'],
    ],
    flags: { entry, ui: { description: 'show the tests in a browser' } },
  }),
  mapreduce: declareCommand({
    purpose: 'Runs your Lab 2 on real files, with a process for each worker.',
    needs: 'program',
    examples: [
      ['-- wc notes/*.md', 'how often is each word used?'],
      ['-- index notes/*.md', 'in which files is each word?'],
      ['-- grep raft notes/*.md', 'which lines contain a text?'],
      ['-- wc --generate 200MB', 'a large input'],
    ],
    flags: {
      solution,
      entry,
      slower,
      out: { value: 'PATH', description: 'write the output files into this folder' },
      encoding: { value: 'NAME', description: 'the encoding of the texts, such as windows-1250' },
      workers: declareCount('use N workers; the default is 2', 32),
      reducers: declareCount('write N output files', 100),
      generate: {
        value: 'SIZE',
        description: 'make a text of this size, such as 200MB, and use it as input',
      },
      compare: { description: 'compare the output with what one machine writes' },
    },
    conflicts: [ONE_PROGRAM],
  }),
  reset: declareCommand({
    purpose: 'Puts the original files back; yours go to .grades/before-reset.',
    needs: 'labs',
    examples: [
      ['lab1b', 'says which files of part B it would replace'],
      ['lab1b -- --yes', 'replaces them'],
      ['-- --given', 'restores the given files that were changed'],
    ],
    flags: {
      yes: { description: 'replace the files that you write with their skeletons' },
      given: { description: 'restore given files instead; the files that you write stay' },
    },
  }),
  solution: declareCommand({
    purpose: 'Shows our solution of a lab, and its debrief.',
    needs: 'labs',
    examples: [['lab1', 'in a workspace, writes them into solutions/']],
  }),
  init: declareCommand({
    purpose: 'Writes a workspace or a handout: the labs, without spoilers.',
    needs: 'sources',
    examples: [
      ['../my-labs', 'all labs, in a new folder'],
      ['../handout -- --labs lab1,lab3', 'only these labs'],
    ],
    details: [
      'Packed code prevents spoilers. Only a suite that you do not hand out is secret.',
      'docs/workspace.md has more.',
    ],
    flags: {
      labs: { value: 'LABS', many: true, description: 'only these labs, such as lab1,lab3' },
      suites: { value: 'DIR', many: true, description: 'hand out this suite too; can be repeated' },
      'no-solutions': { description: 'leave out the sources of solutions, debriefs and puzzles' },
    },
  }),
  update: declareCommand({
    purpose: 'Takes a newer course, and leaves your work as it is.',
    examples: [
      ['', 'from the git remote course, upstream or origin'],
      ['SOURCE', 'from a folder, an archive or an address of git'],
    ],
    flags: {
      into: { value: 'DIR', description: 'update that clone or workspace from this course' },
      overwrite: { description: 'replace edited files of the grader too, and keep copies' },
    },
  }),
  help: declareCommand({
    purpose: 'Lists the commands, or says what one of them takes.',
    examples: [
      ['', 'all commands'],
      ['grade', 'the examples and flags of one'],
    ],
    isUnparsed: true,
  }),
};

import { declareCommand } from '../../args/declare-command.ts';
import { declareCount } from '../../args/flag-values.ts';
import { jobs, only, salt } from './shared-flags.ts';

/** A read that returns nothing, after a write has ended. */
export const HISTORY_EXAMPLE = [
  '  {"name": "a lost write", "model": "register", "expected": false, "ops": [',
  '    {"client": "a", "call": 0, "return": 2,',
  '     "op": "put", "key": "x", "input": "1"},',
  '    {"client": "b", "call": 3, "return": 4,',
  '     "op": "get", "key": "x", "output": null}]}',
];

/** These commands run their seeds piece by piece, so memory does not limit them. */
const seeds = declareCount('run seeds 1 to N');
const minutes = declareCount('stop after N minutes');

/** For those who change the course. */
export const MAINTAINER_COMMANDS = {
  test: declareCommand({
    purpose: 'Tests the course itself: every scenario, rule and defence.',
    needs: 'labs',
    examples: [
      ['', 'the quick tests: rules, harness and formats'],
      ['programs', 'grades solutions, mutants, starting points and cheats'],
      ['commands', 'runs whole commands, browsers and databases'],
      ['all', 'every test, as CI does'],
      ['windows', "a student's way and the quick tests, under Wine"],
      ['shrink', 'files whose path contains this word'],
    ],
    details: [
      'In a workspace, it runs the open tests of all labs.',
      'All options of vitest can follow: npx vitest --help lists them.',
    ],
    isUnparsed: true,
  }),
  check: declareCommand({
    purpose: 'Checks format, types, imports, notes, rules and style.',
    needs: 'clone',
    examples: [
      ['types imports', 'only these checks'],
      ['-- --fix', 'also writes generated notes and docs again'],
      ['originals -- --fix', 'make the files in labs/ the new skeletons'],
    ],
    flags: { fix: { description: 'write the snippets, runs, figures and docs/commands.md again' } },
  }),
  matrix: declareCommand({
    purpose: 'Runs the wrong programs of a lab, and says what kills them.',
    needs: 'clone',
    examples: [
      ['lab1', 'the files of mutants/'],
      ['lab1 -- --mechanical', 'mutants that a machine makes'],
      ['lab1 -- --waits', 'each file of mutants/, with many waits'],
    ],
    flags: {
      seeds,
      salt,
      jobs,
      mechanical: { description: 'run the mutants that a machine makes' },
      waits: { description: 'check that no mutant escapes its killers by waiting' },
      mutant: { value: 'WORD', description: 'with --waits: only mutants with WORD in their name' },
      minutes,
    },
    conflicts: [
      {
        flag: 'seeds',
        needs: 'mechanical',
        sentence: 'npm run matrix takes --seeds only with --mechanical.',
      },
      {
        flag: 'mutant',
        needs: 'waits',
        sentence: 'npm run matrix takes --mutant only with --waits.',
      },
      {
        flag: 'waits',
        excludes: 'mechanical',
        sentence: 'Type --waits or --mechanical, but not both.',
      },
    ],
  }),
  soak: declareCommand({
    purpose: 'Runs the correct programs at many seeds; can be continued.',
    needs: 'clone',
    examples: [['lab1 -- --minutes 30', 'a lab, for at most half an hour']],
    flags: {
      seeds: declareCount('run swarms at N seeds, stories at a tenth; the default is 2000'),
      salt,
      only,
      minutes,
    },
  }),
  linearizable: declareCommand({
    purpose: 'Checks saved histories: does one order explain them?',
    examples: [
      ['history.edn', 'Jepsen’s EDN or log, or our JSON'],
      ['DIR', 'its .json and .edn files'],
      ['-- --fuzz 1000000', 'random ones: tests the checker'],
    ],
    details: [
      'docs/histories.md has the formats. In our JSON, a history is:',
      ...HISTORY_EXAMPLE,
      'call and return are times; return is null if nobody knows the outcome.',
      'op is get (output: what it read), put or append (input: what it wrote), or',
      'cas (input: [expected, new], output: true if it wrote).',
      'name, model and expected (whether one order explains it) can be left out.',
    ],
    flags: {
      model: {
        value: 'NAME',
        description: 'register, or kv, in which "" means that a key holds nothing',
      },
      initial: {
        value: 'VALUE',
        description: 'what each key holds in the beginning, such as 0; nil: nothing',
      },
      fuzz: declareCount('compare the checker with brute force on N histories'),
    },
  }),
  bench: declareCommand({
    purpose: 'Measures the speed of the simulator and of a grade.',
    needs: 'clone',
    examples: [
      ['kernel', 'the simulator; or linearizability, viewer, site, real, …'],
      ['ratios', 'failing and repeated grades, against a passing one'],
    ],
    flags: {
      seeds,
      histories: { value: 'DIR', description: 'also measure linearizability on these histories' },
    },
  }),
};

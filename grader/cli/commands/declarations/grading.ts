import { declareCommand } from '../../args/declare-command.ts';
import { parseDuration, parseVirtualTime } from '../../args/flag-values.ts';
import * as shared from './shared-flags.ts';

const { seed, seeds, salt, only, solution, entry, base, suites, jobs, verbose, open } = shared;

/** The commands that run hidden scenarios. */
export const GRADING_COMMANDS = {
  grade: declareCommand({
    purpose: 'Runs hidden scenarios on your code, and names each broken rule.',
    needs: 'program',
    examples: [
      ['', 'all labs, in one line each'],
      ['lab1', 'a lab; lab1b is its part B, lab1b2 step B2'],
      ['1b-ghost', 'one scenario'],
      ['lab1 -- --verbose', 'a lab, with all rows and timelines'],
      ['lab1 -- --watch', 'a lab, again at each save'],
    ],
    flags: {
      seed,
      seeds,
      salt,
      only,
      solution,
      entry,
      'like-node': shared.likeNode,
      base,
      suites,
      json: { description: 'print the report as JSON, and nothing else' },
      format: { value: 'NAME', description: 'print it for gradescope, junit, csv, …' },
      output: { value: 'FILE', description: 'write the report into this file, whatever happens' },
      budget: {
        value: '60s',
        parse: parseDuration,
        description: 'end within this time, with fewer seeds if need be',
      },
      verify: { value: 'FILE', description: 'does the code still do what this JSON report says?' },
      jobs,
      'keep-going': { description: 'run all seeds of a scenario, even after one has failed' },
      fresh: { description: 'run everything, even if the code has not changed' },
      verbose,
      watch: { description: 'grade again each time that you save a file' },
      open,
    },
    conflicts: [
      shared.ONE_PROGRAM,
      shared.LIKE_NODE_NEEDS_ENTRY,
      {
        flag: 'seed',
        excludes: 'seeds',
        sentence: '--seed N runs one seed, --seeds N runs 1 to N: give one of them.',
      },
      {
        flag: 'watch',
        allowsOnly: [
          'seed',
          'seeds',
          'salt',
          'only',
          'solution',
          'entry',
          'like-node',
          'base',
          'suites',
          'jobs',
          'keep-going',
          'verbose',
        ],
        describe: (other) =>
          `--watch grades again and again, but --${other} is for one grade: leave out one of them.`,
      },
    ],
  }),
  replay: declareCommand({
    purpose: 'Shows a failure again, with its timeline.',
    examples: [
      ['.grades/failures/1b-ghost.json', 'the shortest run that fails'],
      ['1b-ghost', 'the whole run it was found in'],
      ['1b-ghost -- --code', 'with your lines that ran'],
      ['1b-ghost -- --from 400 --node c1', 'one node, from 400 ms on'],
    ],
    flags: {
      seed,
      salt,
      solution,
      entry,
      'like-node': shared.likeNode,
      base,
      suites,
      verbose,
      from: {
        value: 'MS',
        parse: parseVirtualTime,
        description: 'begin the timeline at this virtual time',
      },
      to: {
        value: 'MS',
        parse: parseVirtualTime,
        description: 'end the timeline, and a long run, at this time',
      },
      node: { value: 'ID', many: true, description: 'show this node; repeat it for more' },
      list: { description: 'print a list of events instead of a diagram' },
      code: {
        description: 'print your lines that ran at the proof, or in the part shown',
      },
      open,
      inspect: { description: 'wait for a debugger' },
    },
    conflicts: [
      shared.ONE_PROGRAM,
      shared.LIKE_NODE_NEEDS_ENTRY,
      {
        flag: 'code',
        excludes: 'inspect',
        sentence: '--code cannot record a run that --inspect stops. Type only one of them.',
      },
    ],
  }),
  explore: declareCommand({
    purpose: 'Runs a short story with every plan of at most two faults.',
    needs: 'program',
    examples: [
      ['3a-one-vote', 'what if this message is lost?'],
      ['3a-one-vote -- --solution', 'the same on the solution'],
    ],
    flags: { solution, entry, 'like-node': shared.likeNode, base },
    conflicts: [shared.ONE_PROGRAM, shared.LIKE_NODE_NEEDS_ENTRY],
  }),
};

import { declareCommand } from '../../args/declare-command.ts';
import { declareCount, parseDuration } from '../../args/flag-values.ts';
import { jobs, only, salt, seeds, suites } from './shared-flags.ts';

const queue = { value: 'URL', description: 'share the work through this PostgreSQL or Redis' };

/** For those who teach the course. */
export const INSTRUCTOR_COMMANDS = {
  class: declareCommand({
    purpose: 'Grades what a whole class has handed in, into one table.',
    examples: [
      ['-- SUBMISSIONS/', "a folder, or your platform's zip"],
      ['-- SUBMISSIONS/ lab3', 'one lab'],
      ['-- SUBMISSIONS/ lab3b1+lab3b2', 'two steps in one column'],
      ['diff OLD.csv NEW.csv', 'whose score differs, and why'],
      ['similar SUBMISSIONS/ lab3', 'programs that behave alike'],
    ],
    flags: {
      seeds,
      salt,
      only,
      suites,
      jobs,
      kills: declareCount('in kill-test, kill N processes; the default is 10'),
      out: { value: 'PATH', description: 'write the table here; the default is grades.csv' },
      roster: {
        value: 'FILE',
        description: 'list these students, in this order (CSV, TSV or xlsx)',
      },
      encoding: { value: 'NAME', description: 'the encoding of the roster, such as windows-1250' },
      column: { value: 'NAME', description: 'write the scores into this column of the roster' },
      decisions: { value: 'FILE', description: 'keep your decisions about doubts and teams here' },
      reports: { value: 'DIR', description: 'write a report for each student, and a page for you' },
      due: { value: 'TIME', description: 'the deadline, such as 2026-03-04T23:59' },
      late: {
        value: 'PENALTY',
        description: 'punctual attempts count; a late one costs, say, 10%/day',
      },
      student: { value: 'LOGIN', description: 'grade only this student, again' },
      overwrite: { description: 'replace numbers that others have written, too' },
      base: { value: 'WHICH', description: 'with solution, grade on the reference labs below' },
      queue,
    },
    // In `similar`, each scenario is run once, in the same world for all.
    tasks: { diff: [], similar: ['only', 'jobs'], 'kill-test': ['kills'] },
    conflicts: [
      {
        flag: 'encoding',
        needs: 'roster',
        sentence: '--encoding is that of the roster: add --roster FILE.',
      },
      {
        flag: 'column',
        needs: 'roster',
        sentence: '--column needs the gradebook that has it: add --roster FILE.',
      },
      { flag: 'late', needs: 'due', sentence: '--late needs the deadline: add --due TIME.' },
    ],
  }),
  suite: declareCommand({
    purpose: 'Writes and checks scenarios and rules of your own.',
    examples: [
      ['new lab3 DIR', 'writes a suite that adds one test to the lab'],
      ['new lab7 DIR', 'writes one with a rule that you make your own'],
      ['check DIR', 'do correct programs pass, and wrong ones fail?'],
    ],
    details: ['In a workspace, new writes no mutant, and check does not work.'],
    flags: { all: { description: 'also try the wrong programs of the course' } },
  }),
  gradescope: declareCommand({
    purpose: 'Makes the zip of which Gradescope builds an autograder.',
    needs: 'sources',
    examples: [
      ['lab3 autograder.zip', 'to be uploaded there'],
      ['lab3a autograder.zip', 'grades only Part A'],
    ],
    flags: {
      salt,
      suites,
      budget: {
        value: '60s',
        description: 'end each grade within this time; the default is 6m',
        // The autograder gets the text, as one word.
        parse(typed: string, flag: string): string {
          parseDuration(typed, flag);
          return typed.replaceAll(/\s/g, '');
        },
      },
    },
  }),
  'class-worker': declareCommand({
    purpose: 'Lets this machine help to grade a class.',
    examples: [['-- --queue postgres://HOST/NAME', 'until you press Ctrl-C']],
    flags: { jobs, queue },
  }),
};

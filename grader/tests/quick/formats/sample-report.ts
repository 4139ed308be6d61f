import type { GradeReport } from '../../../practice/saved/grade-reports.ts';

type Scenario = GradeReport['scenarios'][number];

const scenario = (id: string, part: string, more: Partial<Scenario>): Scenario => ({
  id,
  part,
  steps: [`${part}1`],
  title: 'a claim, with "quotes" & <signs> | bars.',
  note: '',
  points: 2,
  score: 0,
  verdict: 'fail',
  seeds: { asked: 10, ran: 10, passed: 0 },
  events: 100,
  virtual: 5,
  wall: 12.5,
  ...more,
});

/** A report with passing, failing and broken scenarios, and strings that formats must escape. */
export const sampleReport: GradeReport = {
  version: 1,
  course: '1.2.3',
  lab: 'lab3',
  score: 2,
  of: 6,
  parts: [
    { part: 'A', title: 'elections', score: 2, of: 6, challenge: false },
    { part: 'E', title: 'extra', score: 2, of: 2, challenge: true },
  ],
  scenarios: [
    scenario('3a-passes', 'A', { verdict: 'pass', score: 2 }),
    scenario('3a-fails', 'A', {
      failure: {
        rule: 'leader-votes',
        node: 'n1',
        at: 3,
        text: '=1+1, 100% of <b>n1</b>\u0007]]>\n|second line',
        places: ['../submission/labs/lab3-raft/votes.ts:12'],
      },
    }),
    scenario('3a-broken', 'A', { verdict: 'broken', failure: { text: '=2+2' } }),
    scenario('3e-extra', 'E', { verdict: 'pass', score: 2 }),
  ],
};

/** The report for a program that failed to build, which has no scenarios. */
export const unreadableReport: GradeReport = {
  ...sampleReport,
  score: 0,
  parts: [],
  scenarios: [],
  errors: ['votes.ts:3:1: Unexpected "}"'],
};

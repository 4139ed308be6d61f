/** Lab 2's rules. Violations at the same event are reported in this order, causes first. */
import type { MonitorContext, Rule } from '../../../kit/monitor.ts';

const NOTE = '09-mapreduce';
const PAPER = 'Dean & Ghemawat, MapReduce (2004)';

const table = [
  {
    id: 'no-throw',
    sentence: 'A node never throws an error, even if messages are lost or other nodes crash.',
    from: 'A',
    note: `${NOTE}#the-model`,
    question:
      'Which line threw the error? What did that line assume about its input, and what ' +
      'guarantees that?',
  },
  {
    id: 'output-is-whole',
    sentence: 'An output file is either complete or does not exist.',
    from: 'A3',
    note: `${NOTE}#atomic-commit`,
    cites: `${PAPER}, §3.3`,
    question: 'Which writes can still change this file after it gets its final name?',
  },
  {
    id: 'key-in-its-partition',
    sentence: "A key appears only in the output file that the job's `partition` function chooses.",
    from: 'A',
    note: `${NOTE}#partitions`,
    cites: `${PAPER}, §4.1`,
    question:
      'What decides which reduce task a key belongs to? Do all your workers use the same rule?',
  },
  {
    id: 'one-line-per-key',
    sentence: 'Each key has exactly one line in the output.',
    from: 'A',
    note: `${NOTE}#partitions`,
    cites: `${PAPER}, §4.2`,
    question:
      'Several map tasks can emit the same key. Where does your code group all the values for ' +
      'that key?',
  },
  {
    id: 'sorted-by-key',
    sentence: 'The lines of an output file are sorted by key.',
    from: 'A',
    note: `${NOTE}#partitions`,
    cites: `${PAPER}, §4.2`,
    question:
      'What does your code sort, and does it compare with `<`? Is the order preserved ' +
      'afterward? A plain object lists keys such as "9" and "10" first.',
  },
  {
    id: 'no-pair-twice',
    sentence: 'No pair emitted by a map task is reduced twice.',
    from: 'A',
    note: `${NOTE}#execute-again`,
    question:
      'Follow the pair from `map` to `reduce`: where can it be added twice? If a task runs ' +
      'again, what happens to the results of its first attempt?',
  },
  {
    id: 'no-pair-lost',
    sentence: 'Every pair emitted by a map task is reduced.',
    from: 'A',
    note: `${NOTE}#the-barrier`,
    question:
      'Follow the pair from `map` to `reduce`: where can it get lost? What does your worker do ' +
      'when a map output is missing, or a request for it gets no reply?',
  },
  {
    id: 'same-as-sequential',
    sentence: 'The output is the same as if one machine ran all tasks in order.',
    from: 'A',
    note: `${NOTE}#the-model`,
    question:
      'Trace the reported line from the output file back to `map`. Keys and values can be any ' +
      'string. Does your code join, split or trim them anywhere?',
  },
  {
    id: 'runs-the-job',
    sentence: "The output is computed with the job's own `map` and `reduce`.",
    from: 'A',
    note: `${NOTE}#the-model`,
    question:
      'How does your code compute this line from the results of `job.map` and `job.reduce`?',
  },
  {
    id: 'done-means-done',
    sentence: 'The job ends only when all output files exist.',
    from: 'A',
    note: `${NOTE}#the-barrier`,
    question:
      'When does your coordinator mark a reduce task as completed? Does the output file exist ' +
      'by then?',
  },
  {
    id: 'keeps-output',
    sentence: 'Once the job has ended, its output files stay in place.',
    from: 'A3',
    needsFinalCheck: true,
    note: `${NOTE}#atomic-commit`,
    question: 'Why does your worker move an output file away? `rename` replaces a file atomically.',
  },
  {
    id: 'few-reruns',
    sentence: 'Until a node fails or a message is lost, each map task runs at most twice.',
    from: 'B',
    judgesSpeed: true,
    isEfficiencyRule: true,
    note: `${NOTE}#stragglers`,
    question: 'What started this task again: a retry, a duplicate request, or a backup?',
  },
  {
    id: 'keeps-completed-work',
    sentence: 'A restarted coordinator does not repeat completed map tasks.',
    from: 'E',
    note: `${NOTE}#the-journal`,
    question: 'Right after a restart, how does your coordinator know which tasks have completed?',
  },
  {
    id: 'keeps-workers-busy',
    sentence: 'Until a node fails or a message is lost, no worker is idle while a map task waits.',
    from: 'B',
    judgesSpeed: true,
    isEfficiencyRule: true,
    note: `${NOTE}#the-model`,
    question: 'A map task is waiting and a worker is idle. What is that worker waiting for?',
  },
  {
    id: 'shares-reduce-tasks',
    sentence:
      'Until a node fails or a message is lost, no worker is idle while a reduce task waits.',
    from: 'B2',
    judgesSpeed: true,
    onRequest: true,
    note: `${NOTE}#the-barrier`,
    question:
      'After the last map task ends, how long does each idle worker wait for a reduce task?',
  },
  {
    id: 'parallel-speed',
    sentence: 'If nothing fails, several workers finish a job much faster than one worker.',
    from: 'B',
    judgesSpeed: true,
    onRequest: true,
    needsWholeRun: true,
    note: '07-scaling#amdahls-law',
    cites: 'Graham, Bounds for Certain Multiprocessing Anomalies (1966)',
    question: 'Where did the time go? Was a worker idle, or was the coordinator waiting?',
  },
  {
    id: 'backs-up-stragglers',
    sentence:
      'If nothing else fails, a job with one slow worker takes about as long as without it.',
    from: 'D',
    judgesSpeed: true,
    onRequest: true,
    needsWholeRun: true,
    note: `${NOTE}#stragglers`,
    cites: `${PAPER}, §3.6`,
    question: 'What was the job waiting for at the end? Which workers were idle at that time?',
  },
  {
    id: 'finishes',
    sentence:
      'Once it is calm, the job meets its deadline, even if some workers stay down or partitioned.',
    from: 'A',
    judgesSpeed: true,
    note: `${NOTE}#execute-again`,
    question:
      "What is `runJob` still waiting for? If it's a task, trace it from the coordinator to a " +
      'worker and back. Where does it get stuck?',
  },
] as const satisfies readonly Rule[];

export const ruleTexts: readonly Rule[] = table;

type RuleId = (typeof table)[number]['id'];

/** The monitor context for a group of rules. Reporting a rule outside the group is a type error. */
export type RuleContext<Ids extends readonly RuleId[] = readonly RuleId[]> = MonitorContext<
  Ids[number]
>;

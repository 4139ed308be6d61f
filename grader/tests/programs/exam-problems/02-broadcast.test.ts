import { expect, test } from 'vitest';
import { formatVerdict, readProblem } from './read-problem.ts';
import { simulate } from './simulate.ts';

const { question, answer } = readProblem(2);

/** Each node's events: `+a` broadcasts message a, and `a` delivers it. */
type Run = string[][];
type ChooseHeader = (earlier: string[]) => string[];

const parseRun = (cells: string[]): Run => cells.map((cell) => cell.split(' '));
const isBroadcast = (event: string): boolean => event.startsWith('+');
const listDelivered: ChooseHeader = (events) => events.filter((event) => !isBroadcast(event));
const listSent: ChooseHeader = (events) => events.filter(isBroadcast).map((event) => event[1]);

/** Whether every node delivers a message only after all the messages listed in its header. */
const obeys = (run: Run, chooseHeader: ChooseHeader): boolean =>
  run.every((sender) =>
    listSent(sender).every((id) =>
      chooseHeader(sender.slice(0, sender.indexOf(`+${id}`))).every((earlier) =>
        run.every((node) => node.includes(earlier) && node.indexOf(earlier) < node.indexOf(id)),
      ),
    ),
  );

const isFifo = (run: Run): boolean => obeys(run, listSent);
const isCausal = (run: Run): boolean => isFifo(run) && obeys(run, listDelivered);
const isTotal = (run: Run): boolean =>
  new Set(run.map((events) => String(listDelivered(events)))).size === 1;

/** Fails if the events can't happen, because a node waits for a message that is never sent. */
async function replay(run: Run): Promise<void> {
  const nodes = run.map((_, i) => `n${i + 1}`);
  await simulate(
    nodes,
    (env) => {
      const arrived = new Set<unknown>();
      env.net.receive((id) => arrived.add(id));
      return {
        async play(events: string[]) {
          for (const event of events) {
            if (isBroadcast(event)) for (const to of nodes) env.net.send(to, event[1]);
            else while (!arrived.has(event)) await env.sleep(1);
          }
        },
      };
    },
    (world) => Promise.all(nodes.map((id, i) => world.invoke(id, 'play', run[i]))),
    { limits: { time: 100 } },
  );
}

test('(a) the orders of each run', async () => {
  for (const [i, [name, ...cells]] of question.intro.rows.entries()) {
    const run = parseRun(cells);
    await replay(run);
    expect(answer.a.rows[i]).toEqual([
      name,
      ...[isFifo, isCausal, isTotal].map((has) => formatVerdict(has(run))),
    ]);
  }
});

const lastDelivered: ChooseHeader = (events) => listDelivered(events).slice(-1);
const withLastSent: ChooseHeader = (events) => [
  ...lastDelivered(events),
  ...listSent(events).slice(-1),
];
const sinceLastSent: ChooseHeader = (events) => events.slice(events.findLastIndex(isBroadcast) + 1);

test.each([
  ['b', lastDelivered, isFifo],
  ['c', withLastSent, isCausal],
])(
  '(%s) the headers allow the bad run, but those of (d) do not',
  async (part, header, hasOrder) => {
    const run = parseRun(answer[part].rows[0]);
    await replay(run);
    for (const events of run)
      for (const id of listSent(events)) expect(events.join(' ')).toContain(`+${id} ${id}`);
    expect(obeys(run, header)).toBe(true);
    expect(answer[part].bold[0].toLowerCase()).toBe(formatVerdict(hasOrder(run)));
    expect(obeys(run, sinceLastSent)).toBe(false);
  },
);

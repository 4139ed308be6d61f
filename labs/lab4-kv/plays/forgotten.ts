/** Note 18: what happens to the session of a client that has been inactive for a long time. */
import { defineExperiment, type Experiment } from '#kit';
import { matchClientReplies, matchClientRequests, type KvStory } from '#kit/lab4';

/** Returns c1's result for an append whose first reply was lost, and the final value of x. */
async function appendAmongOthers(story: KvStory, others: number): Promise<readonly string[]> {
  const { nemesis } = story;
  story.startServers(3);
  story.startClients(['c1']);
  story.startClients(['c2'], others + 1);
  await story.waitForLeader();
  const loss = nemesis.drop(
    matchClientReplies({ to: 'c1', where: ({ status }) => status === 'ok' }),
  );
  const append = story.append('c1');
  await story.until(() => loss.count > 0);
  const slow = nemesis.hold(matchClientRequests({ from: 'c1' }));
  const clerks = Array.from({ length: others }, (_, clerk) => clerk);
  await Promise.all(clerks.map((clerk) => story.put('c2', { clerk, key: 'y' })));
  loss.lift();
  slow.lift();
  const reply = await append;
  const holds = await story.get('c2', { clerk: others });
  const format = (value: string | null): string => value ?? 'nothing';
  return [
    reply.status === 'ok' ? `found ${format(reply.answer)}` : reply.status,
    holds.status === 'ok' ? format(holds.answer) : holds.status,
  ];
}

const forgottenSession = defineExperiment<KvStory>({
  id: 'forgotten',
  opening:
    'c1 appends v1 to x. The servers execute the append, but the reply is lost. c1 retries, but ' +
    'the retries are delayed while other clients write. The servers keep sessions for only the ' +
    "20 most recent clients. Then c1's retries arrive.",
  question:
    'What result does c1 get if 10 other clients have written in the meantime? What if 30 have? ' +
    'How many times does v1 appear in x?',
  choices: [
    'Its first answer, both times',
    'Its first answer, then "unknown"; x holds v1 once',
    'Its first answer, then a new one; x holds v1 twice',
  ],
  correct: 'Its first answer, then "unknown"; x holds v1 once',
  answer:
    "While the servers have c1's session, c1 gets the original result. After 20 other clients " +
    "have written, the session is evicted, and the servers can't tell whether the request is " +
    'new. They do not execute it, and the call ends with "unknown". In every row, v1 appears in ' +
    'x once.',
  async measure(runStory) {
    const rows: (readonly string[])[] = [['others', 'c1 is told', 'x holds']];
    for (const others of [0, 10, 19, 20, 30])
      await runStory(async (story) => {
        rows.push([String(others), ...(await appendAmongOthers(story, others))]);
      });
    return rows;
  },
});

export const forgotten: readonly Experiment[] = [forgottenSession];

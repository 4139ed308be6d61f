import type { NodeId } from '#harness';
import { waitForApply } from '#kit/lab3';
import { defineScenario, matchClientRequests, type KvStory, type StoryCall } from '#kit/lab4';

/** Long enough to ask each server, even for a clerk that waits 2 seconds for each reply. */
const SESSION_READ: StoryCall = { read: 'session', within: 5000 };

const CASES = {
  manyReads: { seeds: [2], every: 10, name: 'the clerk makes twenty session reads' },
  fromLeader: { seeds: [3], every: 10, name: 'the newer value comes from a session read' },
  isolatedLeader: { seeds: [4], every: 10, name: 'an isolated leader gets a session read' },
  newClerk: { seeds: [5], every: 10, name: 'a clerk that has seen no result reads' },
};

export default defineScenario({
  steps: ['D3'],
  points: 2,
  title: "a `session` read reflects its clerk's own writes, and needs no majority or log entry.",
  note: '18-replicated-kv#session-reads',
  cites: 'Terry and others, Session Guarantees for Weakly Consistent Replicated Data (1994)',
  shape: 'story',
  extraRules: ['answers-session-reads', 'ends-by-deadline', 'reads-write-nothing'],
  cases: CASES,
  witnesses: {
    minority: 'a session read was answered by a server without a majority',
    behind: 'a clerk could reach only a server that lacked what the clerk had read or written',
  },
  async run(story) {
    const { nemesis } = story;
    story.startReadIndexServers(3);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    const others = ['n1', 'n2'] as const;
    const catchUp = async (): Promise<void> => {
      await story.put('c2');
      await waitForApply(story, story.lastApplied('n1'));
    };

    const hasNewClerk = story.isCase(CASES.newClerk);
    if (hasNewClerk) await startWithoutResult(story, 'c3');
    await story.put('c1');
    if (story.isCase(CASES.manyReads))
      for (let i = 0; i < 20; i++) await story.get('c1', SESSION_READ);
    await catchUp();
    const away = nemesis.partition(['n3'], others);
    await story.put('c2');
    story.witness('minority', await readAt(story, 'n3'));
    if (hasNewClerk) await readAt(story, 'n3', SESSION_READ, 'c3');
    // An ordinary read needs a majority, so n3 can't answer it.
    await readAt(story, 'n3', { within: 500 });
    // c1 reads a value that n3 doesn't have.
    await (story.isCase(CASES.fromLeader) ? readAt(story, 'n1') : story.get('c1'));
    story.witness('behind', story.lastApplied('n3') < story.lastApplied('n1'));
    await readAt(story, 'n3');
    away.end();
    await catchUp();
    // Repeat the test with a value that c1 has written itself.
    nemesis.partition(['n3'], others);
    await story.put('c1');
    await readAt(story, 'n3');
    if (!story.isCase(CASES.isolatedLeader)) return;
    // A leader needs no majority for a session read either.
    const leader = story.leader() ?? 'n1';
    nemesis.partition([leader], story.otherServers(leader));
    await readAt(story, leader);
  },
});

/** Starts a client whose clerk gets a chance to register, but sees no result. */
async function startWithoutResult(story: KvStory, client: NodeId): Promise<void> {
  story.startClients([client]);
  const lost = story.nemesis.drop(matchClientRequests({ from: client }));
  await story.get(client, { read: 'session', within: 1000 });
  lost.lift();
}

/** Has a client read while it can reach only `server`. Returns whether the read succeeded. */
async function readAt(
  story: KvStory,
  server: NodeId,
  options = SESSION_READ,
  client: NodeId = 'c1',
): Promise<boolean> {
  const groups = [[client], story.otherServers(server)] as const;
  const cut = story.nemesis.beginFault({ kind: 'halves', groups });
  const { status } = await story.get(client, options);
  cut.end();
  return status === 'ok';
}

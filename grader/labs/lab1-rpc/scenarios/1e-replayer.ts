import type { NodeId, Plain } from '#harness';
import { createKeyring, defineScenario, type BankStory } from '#kit/lab1';

/** The names b1 and b1b1 fool a seal that concatenates sender and receiver. */
function nameNodes(story: BankStory) {
  const second = story.isCase(CASES.similarNames) ? 'b1b1' : 'b2';
  const banks = ['b1', second];
  const other = (bank: NodeId): NodeId => (bank === 'b1' ? second : 'b1');
  return { banks, nodes: [...banks, 'c1', 'c2'], other };
}

type SentMessage = { readonly from: NodeId; readonly to: NodeId; readonly message: Plain };

/** Replays every message to its sender, to its receiver and, where possible, to the other bank. */
function replayAll(story: BankStory): readonly SentMessage[] {
  const { nemesis, dice } = story;
  const { banks, other } = nameNodes(story);
  const old: SentMessage[] = [];
  story.on('send', ({ forged, node: from, to, message }) => {
    if (forged) return;
    old.push({ from, to, message });
    nemesis.forge(to, from, message, dice.between(0.1, 30));
    nemesis.forge(from, to, message, dice.between(0.1, 3000));
    if (banks.includes(to) && from !== other(to)) {
      nemesis.forge(from, other(to), message, dice.between(0.1, 30));
    }
  });
  return old;
}

type CallRecord = { readonly node: NodeId; readonly to: NodeId; readonly lives: number };

/** Makes a random call, and records the caller, the bank and the bank's boot count in `asked`. */
async function makeRandomCall(story: BankStory, asked: Map<string, CallRecord>): Promise<void> {
  const { dice } = story;
  const { banks, nodes, other } = nameNodes(story);
  const node = dice.pick(nodes);
  const to = banks.includes(node) ? other(node) : dice.pick(banks);
  const [memo, account] = [story.nextMemo(), dice.pick(['alice', 'bob'])];
  asked.set(memo, { node, to, lives: story.world.nodes.get(to)?.lifeCount ?? 0 });
  const amount = dice.integer(1, 30);
  if (dice.chance(0.7)) await story.call(node, 'deposit', { memo, account, amount }, { to });
  else await story.call(node, 'setOwner', { memo, account, owner: node }, { to });
}

const CASES = {
  similarNames: { seeds: [2], every: 10, name: 'the banks are called b1 and b1b1' },
};

export default defineScenario({
  steps: ['E2'],
  points: 6,
  title: 'a message that an attacker replays has no effect.',
  note: '05-exactly-once#middleman',
  cites: 'Needham & Schroeder 1978',
  shape: 'story',
  cases: CASES,
  witnesses: {
    returned: 'a request was reflected back to its sender',
    elsewhere: 'a request was redirected to the other bank',
    again: 'a request was replayed after its bank had restarted',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const { banks, nodes } = nameNodes(story);
    const asked = new Map<string, CallRecord>();
    story.on('deliver', ({ node, life, message }) => {
      const { kind, args } = message as {
        readonly kind?: string;
        readonly args?: { memo: string };
      };
      const call = kind === 'request' && asked.get(args?.memo ?? '');
      if (!call) return;
      story.witness('returned', node === call.node);
      story.witness('elsewhere', node !== call.node && node !== call.to);
      story.witness('again', node === call.to && life > call.lives);
    });
    const keys = createKeyring(story.seed, nodes);
    for (const id of banks) story.addBank({ clients: 1, keys: keys(id) }, id);
    for (const id of ['c1', 'c2']) story.addNode(id, { clients: 1, keys: keys(id) });

    story.note('Two banks call each other. An attacker replays and redirects every message.');
    const old = replayAll(story);
    for (let round = 0; round < 3; round++) {
      story.world.declareCalm();
      await Promise.all([1, 2, 3, 4].map(() => makeRandomCall(story, asked)));
      const bank = dice.pick(banks);
      story.note(`${bank} crashes, and every message ever sent to it is replayed.`);
      nemesis.crash(bank, { for: 50 });
      await story.sleep(60);
      for (const { from, to, message } of old) {
        if (to === bank) nemesis.forge(from, to, message, dice.between(0.1, 50));
      }
      await story.sleep(100);
    }
    nemesis.endAllFaults();
    await Promise.all([1, 2].map(() => makeRandomCall(story, asked)));
    await story.sleep(3000);
  },
});

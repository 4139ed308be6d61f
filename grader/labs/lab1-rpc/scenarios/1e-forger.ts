import type { MessageId, NodeId, Plain } from '#harness';
import { alterMessage, createKeyring, defineScenario, JUNK, type BankStory } from '#kit/lab1';

const NODES = ['c1', 'c2'];
const IMPOSTOR = 'eve';
const INTRUDER = 'trudy';
const ACCOUNTS = ['alice', 'bob'];

/** Sends up to three altered copies of every message, most of them ahead of the original. */
function forgeCopies(story: BankStory): { stop(): void } {
  const { nemesis, dice } = story;
  /** The messages sent so far between the bank and each client, in either direction. */
  const passed = new Map<NodeId, Plain[]>();
  const originalIds = new Map<MessageId, MessageId>();
  const delivered = new Set<MessageId>();
  let copying: MessageId | undefined;
  let isStopped = false;
  story.on('send', ({ forged, id, node, to, message }) => {
    if (isStopped) return;
    if (forged) {
      if (copying !== undefined) originalIds.set(id, copying);
      return;
    }
    const client = node === 'bank' ? to : node;
    const earlier = passed.get(client) ?? [];
    passed.set(client, [...earlier, message]);
    copying = id;
    for (let copies = dice.integer(2, 3); copies > 0; copies--) {
      const other = alterMessage(message, dice, earlier);
      // Most copies arrive within 0.4 ms, so they get there before the original.
      const after = dice.chance(0.8) ? dice.between(0.05, 0.4) : dice.between(1, 2000);
      // Some copies claim to come from an unknown node, which has no key.
      const from = dice.chance(0.1) ? 'mallory' : node;
      if (other !== undefined) nemesis.forge(from, to, other, after);
    }
    copying = undefined;
  });
  story.on('deliver', ({ id }) => {
    const originalId = originalIds.get(id);
    story.witness('first', originalId !== undefined && !delivered.has(originalId));
    delivered.add(id);
  });
  return { stop: () => void (isStopped = true) };
}

/** Makes random writes. Reads add no ledger entry, so we couldn't detect a forged one. */
async function makeWrites(story: BankStory, node: NodeId, times: number): Promise<void> {
  const { dice } = story;
  for (; times > 0; times--) {
    await story.sleep(dice.between(0, 200));
    const amount = dice.integer(11, 40);
    const [from = '', to = ''] = dice.shuffled(ACCOUNTS);
    const method = dice.pick(['deposit', 'transfer', 'setOwner'] as const);
    if (method === 'deposit') await story.deposit(node, amount, { account: to });
    else if (method === 'transfer') await story.call(node, method, { from, to, amount });
    else await story.call(node, method, { account: to, owner: from });
  }
}

/** Clients write while an attacker alters their messages, and then while it only adds copies. */
async function alterAndForge(story: BankStory): Promise<void> {
  const { nemesis, dice } = story;
  story.note('An attacker alters some messages, and sends altered copies of others.');
  const copies = forgeCopies(story);
  const alter = (message: Plain) => alterMessage(message, dice, []);
  const instead = nemesis.tamper({ where: () => dice.chance(0.2) }, alter);
  const users = [...NODES, ...NODES, ...NODES].map((node) => makeWrites(story, node, 4));
  await story.sleep(1500);
  story.witness('instead', await story.until(() => instead.count > 0, 8000));

  story.note('From now on, every original message arrives, along with forged copies.');
  nemesis.endAllFaults();
  await Promise.all(users);
  // Stop sending forged copies before `alterLongMessage`. Otherwise, a copy with the original
  // owner name could be executed first, and the altered request would have no effect.
  copies.stop();
}

/** Catches a seal that covers only the beginning of a message. */
async function alterLongMessage(story: BankStory): Promise<void> {
  story.note('In a very long request, an attacker changes only the last character of the name.');
  const owner = 'alice'.padEnd(20_000, '.');
  const args = { memo: story.nextMemo(), account: 'joint', owner };
  const altered = { ...args, owner: `${owner.slice(0, -1)}!` };
  const match = { kind: 'request', where: story.matchCalls(args.memo), times: 1 };
  story.nemesis.tamper(match, (message) => ({ ...(message as object), args: altered }));
  await story.call('c1', 'setOwner', args);
}

/** The altered call would add a ledger entry, so it shows even if the server caches reads. */
async function alterMethod(story: BankStory): Promise<void> {
  story.note("An attacker sends malformed datagrams, and changes only a request's method.");
  for (const junk of JUNK) story.nemesis.forge('c1', 'bank', junk);
  const args = { memo: story.nextMemo(), account: 'alice', amount: 10 };
  const match = { kind: 'request', where: story.matchCalls(args.memo), times: 1 };
  story.nemesis.tamper(match, (message) => ({ ...(message as object), method: 'deposit' }));
  await story.call('c1', 'withdraw' as 'deposit', args);
}

/** The attacker runs the program itself, since only the program knows the format of its seals. */
async function depositWithKey(story: BankStory, attacker: NodeId, key: string): Promise<void> {
  story.addNode(attacker, { clients: 1, keys: { bank: key } });
  story.inventory.nodes.delete(attacker); // The final check expects every client to be served.
  await story.deposit(attacker, 1000, { within: 2000 });
}

/** Catches a seal that doesn't depend on the key, and a missing key that is read as `''`. */
async function guessKey(story: BankStory): Promise<void> {
  story.note(`${IMPOSTOR} seals a request with a key that it has guessed.`);
  await depositWithKey(story, IMPOSTOR, 'a guess');
  story.note(`The bank has no key for ${INTRUDER}, which seals a request as if its key were ''.`);
  // A correct program may throw on an empty key. HMAC pads keys with zeros, so this is equivalent.
  await depositWithKey(story, INTRUDER, '\0');
}

const CASES = {
  guess: { seeds: [3], every: 10, name: 'an attacker seals a request with the wrong key' },
  longMessage: { seeds: [2], every: 10, name: 'the end of a very long request is altered' },
  method: { seeds: [4], every: 10, name: "only a request's method is altered" },
};

export default defineScenario({
  steps: ['E1'],
  points: 6,
  title: 'an altered or forged message has no effect.',
  note: '05-exactly-once#middleman',
  cites: 'RFC 2104; Needham & Schroeder 1978',
  shape: 'story',
  // A forged request can reuse a real call's ID with different content, so replying to it would
  // violate these rules. This scenario only tests that forgeries don't affect the ledger or any
  // call's result, and `ignores-forgeries` checks that.
  ignoredRules: ['saves-before-replying', 'correct-result', 'same-result'],
  cases: CASES,
  options: { impostor: IMPOSTOR, intruder: INTRUDER },
  witnesses: {
    first: 'an altered copy was delivered before the original',
    instead: 'a message was altered in transit',
  },
  async run(story) {
    const keys = createKeyring(story.seed, ['bank', IMPOSTOR, ...NODES]);
    story.addBank({ keys: keys('bank') });
    for (const node of NODES) story.addNode(node, { clients: 1, keys: keys(node) });

    await alterAndForge(story);
    if (story.isCase(CASES.longMessage)) await alterLongMessage(story);
    if (story.isCase(CASES.method)) await alterMethod(story);
    if (story.isCase(CASES.guess)) await guessKey(story);
  },
});

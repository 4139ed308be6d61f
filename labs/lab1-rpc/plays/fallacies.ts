/** Note 02: one play per fallacy. Each runs first without the fault and then with it. */
import type { LinkDials, TraceEvent } from '#harness';
import type { Play } from '#kit';
import type { BankStory } from '#kit/lab1';
import { changeAmount, definePlay, MISSING_METHOD, quietNetwork } from './define.ts';

/** The virtual time at which the fault is turned on. */
const SWITCH_AT = 1000;
const BEFORE_THE_ANSWER = ['note', 'fault', 'invoke', 'send'];

/** c1's second client, which hasn't measured the network's round-trip time yet. */
const SECOND_CLIENT = { client: 1 };

const createLink = (ms: number): LinkDials => ({
  ...quietNetwork,
  latency: { kind: 'constant', value: ms },
});

/** Readers predict what happens to the first request after the fault is turned on. */
const isAfterSwitch = ({ at, type }: TraceEvent): boolean =>
  at >= SWITCH_AT && !BEFORE_THE_ANSWER.includes(type);

/** Returns how much has been sent since its last call. */
function createTrafficMeter(story: BankStory): () => string {
  let before = { messages: 0, bytes: 0 };
  return () => {
    const now = { messages: 0, bytes: 0 };
    for (const one of story.world.network.trafficBySender.values()) {
      now.messages += one.messages;
      now.bytes += one.bytes;
    }
    const said = `${now.messages - before.messages} messages, ${now.bytes - before.bytes} bytes`;
    before = now;
    return said;
  };
}

const loss = definePlay({
  id: 'fallacy-loss',
  step: 'A3',
  opening:
    'Fallacy 1: the network is reliable. At first the network loses nothing. Then it starts ' +
    'losing half of all datagrams.',
  question: 'The second deposit is in flight. Which datagrams can be lost, and who will notice?',
  choices: [
    'Any of them, and nobody is told',
    'Only the request; the bank notices',
    'Only the reply; c1 notices',
  ],
  correct: 'Any of them, and nobody is told',
  isDecisive: isAfterSwitch,
  answer:
    'Any of them, and nobody is told. The client sees only that no reply arrives, which can ' +
    'have many causes.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: loss 0.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: loss 0.5.');
    story.world.network.dials = { ...quietNetwork, loss: 0.5 };
    await story.deposit('c1', 10, SECOND_CLIENT);
  },
});

const latency = definePlay({
  id: 'fallacy-latency',
  step: 'A3',
  opening:
    'Fallacy 2: latency is zero. At first datagrams arrive instantly. Then each one takes 400 ' +
    'ms. Nothing is lost.',
  question:
    'How many requests will c1 send for its second deposit, and how many deposits will the bank ' +
    'make?',
  choices: [
    'One request, one deposit',
    'Several requests, one deposit',
    'Several requests, several deposits',
  ],
  correct: 'Several requests, several deposits',
  isAboutReference: true,
  isDecisive: isAfterSwitch,
  answer:
    'The reply arrives 800 ms after the request was sent. A client with a shorter timeout ' +
    'retries, and the given server executes the deposit again. A slow network is enough to ' +
    'cause duplicates, even if nothing is lost.',
  async run(story) {
    story.world.network.dials = createLink(0);
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: a datagram takes no time.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: a datagram takes 400 ms.');
    story.world.network.dials = createLink(400);
    await story.deposit('c1', 10, SECOND_CLIENT);
    await story.sleep(1000);
  },
});

const bandwidth = definePlay({
  id: 'fallacy-bandwidth',
  step: 'A3',
  opening:
    'Fallacy 3: bandwidth is infinite. c1 sends a 20,000-byte request, first over an unlimited ' +
    'link and then over a link that carries 20,000 bytes per second.',
  question: 'If c1 times out and resends its request, how does that affect the link?',
  choices: [
    'It makes the link even slower',
    'Nothing: the link is saturated anyway',
    'It makes the reply arrive sooner',
  ],
  correct: 'It makes the link even slower',
  isDecisive: isAfterSwitch,
  answer:
    'Each retry queues behind the earlier requests and delays everything after it, so retrying ' +
    'on a congested link makes the congestion worse. That is why a client should wait longer ' +
    'before each retry.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    const owner = 'x'.repeat(20_000);
    story.note('Off: unlimited bandwidth.');
    await story.call('c1', 'setOwner', { account: 'shop', owner });
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: 20,000 bytes per second.');
    story.world.network.dials = { ...quietNetwork, bandwidth: 20_000 };
    await story.call('c1', 'setOwner', { account: 'mill', owner }, SECOND_CLIENT);
    await story.sleep(1000);
  },
});

const secure = definePlay({
  id: 'fallacy-secure',
  step: 'A3',
  opening:
    'Fallacy 4: the network is secure. At first messages arrive unchanged. Then an attacker ' +
    "changes the amount in c1's request from 10 to 1000.",
  question: 'The second deposit of 10 is in flight. How could the bank notice the change?',
  choices: ['The sender of the message is wrong', 'It cannot notice', 'The amount is too large'],
  correct: 'It cannot notice',
  isDecisive: isAfterSwitch,
  answer:
    'It cannot, because nothing in a datagram proves who wrote it. Parts A to D of Lab 1 trust ' +
    'the network. Part E adds a message authentication code to every message.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: there is no attacker.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: an attacker alters what c1 sends.');
    story.nemesis.tamper({ from: 'c1', kind: 'request' }, (message) => changeAmount(message, 1000));
    await story.deposit('c1', 10, SECOND_CLIENT);
  },
});

const topology = definePlay({
  id: 'fallacy-topology',
  step: 'A3',
  opening:
    'Fallacy 5: the topology does not change. At first messages get through in both directions. ' +
    'Then, for 700 ms, messages from the bank to c1 are dropped, while those from c1 still ' +
    'arrive.',
  question: 'c1 receives nothing. Does that mean that the bank receives nothing?',
  choices: ['Yes: the link is down', 'No: the requests arrive'],
  correct: 'No: the requests arrive',
  isDecisive: isAfterSwitch,
  answer:
    'No: the requests arrive, and the bank executes them. A network can fail in one direction ' +
    'only. A client that receives no reply knows nothing about its request.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: messages pass in both directions.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: nothing passes from the bank to c1.');
    story.world.network.cut('bank', 'c1');
    const deposit = story.deposit('c1', 10, SECOND_CLIENT);
    await story.sleep(700);
    story.world.network.heal('bank', 'c1');
    await deposit;
  },
});

const administrator = definePlay({
  id: 'fallacy-administrator',
  step: 'A3',
  opening:
    'Fallacy 6: there is one administrator. At first c1 and the bank run the same version. Then ' +
    'c1 is upgraded and calls a new method, `audit`. The bank has a different administrator, ' +
    'who installs upgrades only on Thursdays.',
  question: "The `audit` call is in flight. What will the bank's old version do?",
  choices: ['Refuse it', 'Ignore it, because it does not know the method', 'Guess what is meant'],
  correct: 'Refuse it',
  isDecisive: isAfterSwitch,
  answer:
    'It refuses the call, because it has no such method. Both programs are correct, but they ' +
    'are incompatible until Thursday. A new client must be prepared for an old server to refuse ' +
    'a call.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: c1 and the bank have the same version.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: only c1 has the new version.');
    await story.call('c1', MISSING_METHOD, { account: 'alice' }, SECOND_CLIENT);
  },
});

const cost = definePlay({
  id: 'fallacy-cost',
  step: 'A3',
  opening:
    'Fallacy 7: transport cost is zero. c1 makes one deposit on a good network, and one on a ' +
    'network that loses the first two replies. The run counts messages and bytes.',
  question: 'The first deposit cost two messages. What will the second cost?',
  choices: ['Two messages', 'Four messages', 'Six messages'],
  correct: 'Six messages',
  isDecisive: isAfterSwitch,
  answer:
    'Six: three requests and three replies, if c1 retries until it gets a reply. Every retry ' +
    'uses bandwidth and server time. Here the bank does the work three times.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    const sent = createTrafficMeter(story);
    story.note('Off: nothing is lost.');
    await story.deposit('c1');
    story.note(`Sent: ${sent()}.`);
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: two replies are lost.');
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 2 });
    await story.deposit('c1', 10, SECOND_CLIENT);
    story.note(`Sent: ${sent()}.`);
  },
});

const homogeneous = definePlay({
  id: 'fallacy-homogeneous',
  step: 'A3',
  opening:
    'Fallacy 8: the network is homogeneous. At first all nodes are equally fast. Then the ' +
    "bank's disk becomes 800 times slower, while the network and the client stay the same.",
  question: 'A save now takes 800 ms. What will c1 assume about the bank?',
  choices: [
    'That it is slow',
    'That it is down or unreachable',
    'That it is busy with a different client',
  ],
  correct: 'That it is down or unreachable',
  isDecisive: isAfterSwitch,
  answer:
    'c1 assumes that the bank is down or that messages are being lost, so it retries. From the ' +
    'outside, a slow node is indistinguishable from a dead one. A reply proves only that the ' +
    'node was alive when it sent the reply.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1'], 2);
    story.note('Off: a save takes 1 ms.');
    await story.deposit('c1');
    await story.sleep(SWITCH_AT - story.now());
    story.note('On: a save takes 800 ms.');
    story.nemesis.beginFault({ kind: 'slow-disk', node: 'bank', factor: 800 });
    await story.deposit('c1', 10, SECOND_CLIENT);
    await story.sleep(2000);
  },
});

export const fallacies: readonly Play[] = [
  loss,
  latency,
  bandwidth,
  secure,
  topology,
  administrator,
  cost,
  homogeneous,
];

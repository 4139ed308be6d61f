/** Note 03: a Chandy-Lamport snapshot of two banks that keep sending each other money. */
import type { Env, Millis, NodeId } from '#harness';
import type { Play } from '#kit';
import { definePlay, startProgram } from './define.ts';

const BANKS: readonly NodeId[] = ['n1', 'n2'];
const OPENING_BALANCE = 100;
const INITIATOR: NodeId = 'n1';
const SNAPSHOT_AT: Millis = 10;
const TRANSFERS: readonly { at: Millis; from: NodeId; to: NodeId; amount: number }[] = [
  { at: 12, from: 'n1', to: 'n2', amount: 10 },
  { at: 13, from: 'n2', to: 'n1', amount: 20 },
];

type Message = 'marker' | { readonly amount: number };

/** Runs one bank. It assumes that links neither lose, duplicate nor reorder messages. */
function runBank(env: Env, self: NodeId): void {
  const others = BANKS.filter((bank) => bank !== self);
  let balance = OPENING_BALANCE;
  let hasRecorded = false;
  /** For each link whose marker is still to come, the amounts received since the recording. */
  const inFlight = new Map<NodeId, number[]>();

  function recordState(): void {
    hasRecorded = true;
    env.trace(`records ${balance}, sends marker`);
    for (const bank of others) {
      inFlight.set(bank, []);
      env.net.send(bank, 'marker');
    }
  }

  function receive(message: Message, from: NodeId): void {
    if (message === 'marker') {
      if (!hasRecorded) recordState();
      env.trace(`records link from ${from}: ${inFlight.get(from)?.join(', ') || 'empty'}`);
      inFlight.delete(from);
    } else {
      inFlight.get(from)?.push(message.amount);
      balance += message.amount;
      env.trace(`has ${balance}`);
    }
  }

  env.net.receive((message, from) => receive(message as Message, from));
  if (self === INITIATOR)
    env.spawn('start the snapshot', async () => {
      await env.sleep(SNAPSHOT_AT);
      recordState();
    });
  for (const { at, to, amount } of TRANSFERS.filter(({ from }) => from === self))
    env.spawn('transfer', async () => {
      await env.sleep(at);
      balance -= amount;
      env.net.send(to, { amount });
      env.trace(`has ${balance}`);
    });
}

const chandyLamport = definePlay({
  id: 'chandy-lamport',
  step: 'A1',
  program: 'the program of plays/snapshot.ts',
  opening:
    'Two banks have 100 each. n1 starts a snapshot, and then sends 10 to n2. Before the marker ' +
    'reaches n2, n2 sends 20 to n1.',
  question: 'Both transfers are now in flight. Which of them will the snapshot record on a link?',
  choices: ['Both', 'Only the 10', 'Only the 20', 'Neither'],
  correct: 'Only the 20',
  isDecisive: (event) => event.type === 'deliver' && event.message === 'marker',
  answer:
    'Only the 20, which n2 sent before it recorded its balance and n1 received after recording ' +
    'its own. The 10 is still part of the balance that n1 recorded. The snapshot adds up to ' +
    '100 + 80 + 20 = 200.',
  async run(story) {
    for (const bank of BANKS) startProgram(story, bank, (env) => runBank(env, bank));
    await story.sleep(100);
  },
});

export const snapshot: readonly Play[] = [chandyLamport];

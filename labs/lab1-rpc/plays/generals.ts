/** Note 06: the two generals problem, with you in the role of the network. */
import type { Env, NodeId } from '#harness';
import type { Play } from '#kit';
import type { BankStory } from '#kit/lab1';
import { startProgram, ONE_WAY_LATENCY, definePlay } from './define.ts';

const program = 'the program of plays/generals.ts';

// #region numbers
/** A general attacks only if it has received the message with this number (0 to 100) by dawn. */
const NEEDS = { g1: 2, g2: 3 };
/** In the story two-generals, this many messages arrive. The network loses all later ones. */
const ARRIVE = 2;
// #endregion numbers

/** The last message that a general needs. It receives every other message, starting at `first`. */
const lastNeededMessage = (needs: number, first: number): number =>
  needs === 0 ? 0 : needs + ((needs + first) % 2);

/** If this many messages arrive, both attack. */
const LAST = Math.max(lastNeededMessage(NEEDS.g1, 2), lastNeededMessage(NEEDS.g2, 1));

/**
 * The time, in ms, after which a general resends its last message. All original messages must have
 * arrived by then, or a resent message would be counted as one of them.
 */
const PATIENCE = 45 + Math.max(LAST, ARRIVE) * ONE_WAY_LATENCY;
/** The time from the start of the night until dawn, in ms. No message is in flight at dawn. */
const DAWN = PATIENCE + 40;

type Message = { readonly n: number; readonly attack?: 'dawn'; readonly ack?: number };

// #region general
/** Runs one general until dawn. Its decision depends only on the messages that it received. */
async function night(env: Env, general: General, needs: number): Promise<'attack' | 'stay'> {
  general.received = 0;
  general.last = general.proposes ? { n: 1, attack: 'dawn' } : undefined;
  sendLastMessage(env, general);
  await env.sleep(PATIENCE);
  sendLastMessage(env, general);
  await env.sleep(DAWN - PATIENCE);
  return general.received >= needs ? 'attack' : 'stay';
}

/** A general acknowledges each new message, even an acknowledgment. */
function receiveMessage(env: Env, general: General, n: number): void {
  if (n <= general.received) return;
  general.received = n;
  general.last = { n: n + 1, ack: n };
  sendLastMessage(env, general);
}
// #endregion general

type General = {
  readonly other: NodeId;
  readonly proposes: boolean;
  received: number;
  last: Message | undefined;
};

function sendLastMessage(env: Env, { other, last }: General): void {
  if (last) env.net.send(other, last);
}

function startGeneral(story: BankStory, id: 'g1' | 'g2', other: NodeId): void {
  startProgram(story, id, (env) => {
    const general: General = { other, proposes: id === 'g1', received: 0, last: undefined };
    env.net.receive((message) => receiveMessage(env, general, (message as Message).n));
    return { night: () => night(env, general, NEEDS[id]) };
  });
}

/** Plays one night, in which exactly this many messages arrive. */
async function runNight(story: BankStory, arrive: number): Promise<void> {
  const network = story.nemesis.drop({ skip: arrive });
  let arrived = 0;
  story.on('deliver', () => void arrived++);
  const done = await Promise.all(['g1', 'g2'].map((id) => story.world.invoke(id, 'night')));
  network.lift();
  const [g1, g2] = done.map(String);
  const end = g1 === g2 ? 'They agree.' : 'One attacks alone.';
  story.note(`Messages: ${arrived} arrived. g1: ${g1}, g2: ${g2}. ${end}`);
}

function startGenerals(story: BankStory): void {
  startGeneral(story, 'g1', 'g2');
  startGeneral(story, 'g2', 'g1');
}

const twoGenerals = definePlay({
  id: 'two-generals',
  step: 'A1',
  program,
  opening:
    'g1 and g2 win if both attack at dawn. A general that attacks alone is defeated. g1 proposes ' +
    'the attack, and each general acknowledges every message that it receives. g1 attacks if it ' +
    `has received message ${NEEDS.g1}, and g2 attacks if it has received message ${NEEDS.g2}. ` +
    `You are the network, and let ${ARRIVE} messages arrive.`,
  question: 'Dawn is near. What has each general received, and what will it do?',
  choices: ['Both attack', 'g1 attacks, and g2 stays', 'g2 attacks, and g1 stays', 'Both stay'],
  correct: 'g1 attacks, and g2 stays',
  isDecisive: (event) => event.type === 'return',
  answer:
    'With the default numbers, g1 has its acknowledgment and attacks, while g2 is still waiting ' +
    'for message 3 and stays. Change ARRIVE in plays/generals.ts to 0, 1 or 3. Then try other ' +
    'values for NEEDS.',
  async run(story) {
    startGenerals(story);
    await runNight(story, ARRIVE);
  },
});

const WHY_BAD =
  'There is a night on which one general attacks alone. Each night one more message arrives, ' +
  "and only one general receives it, so the two can't switch to attacking on the same night.";

const everyNight = definePlay({
  id: 'every-night',
  step: 'A1',
  program,
  opening:
    'The same generals try again every night. The network delivers no messages on the first ' +
    'night, one on the second, and so on, until both generals have received all the messages ' +
    'they need.',
  question:
    'On the first night, neither general receives anything. On the last night, both attack. What ' +
    'happens in between?',
  choices: ['They agree on every night', 'On some night, one general attacks alone'],
  correct: 'On some night, one general attacks alone',
  isDecisive: (event) => event.type === 'note',
  focus: { hide: ['invoke', 'return'] },
  answer:
    LAST === 0
      ? 'There is only one night. A general that needs no message attacks, whatever the other ' +
        'one does.'
      : WHY_BAD,
  async run(story) {
    startGenerals(story);
    for (let arrive = 0; arrive <= LAST; arrive++) await runNight(story, arrive);
  },
});

export const generals: readonly Play[] = [twoGenerals, everyNight];

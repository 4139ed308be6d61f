import { generateStorm, generateSwarm, type Plain } from '#harness';
import {
  drawBadNetwork,
  defineScenario,
  STRANGE,
  drawStrangeMessage,
  forgeStrangeExtras,
  harassCalls,
  recoverWithout,
  startTraffic,
  widenWorkload,
  type BankStory,
} from '#kit/lab1';

/** Adds an unknown field to `extra`, as a newer version of the protocol might. */
function withMoreInExtra(message: Plain): Plain | undefined {
  const { extra } = message as { readonly extra?: Plain };
  if (typeof extra !== 'object' || extra === null || Array.isArray(extra)) return undefined;
  return { ...(message as object), extra: { ...extra, 'x-route': ['north', 7] } };
}

const BUSY = 2500;

function watchWitnesses(story: BankStory): void {
  const highestNumbers = new Map<string, number>();
  story.on('deliver', ({ node, from, message }) => {
    if (node !== 'bank') return;
    const memo = story.memoOf(message, from, node) ?? '';
    story.witness('duplicate', story.isExecuted(memo));
    const number = Number(memo.slice(1));
    story.witness('crossing', number < (highestNumbers.get(from) ?? 0) && !story.isExecuted(memo));
    highestNumbers.set(from, Math.max(number, highestNumbers.get(from) ?? 0));
  });
  story.on('invoke', ({ life }) => story.witness('life', life > 1));
}

export default defineScenario({
  steps: ['B4'],
  points: 4,
  title: 'on an unreliable network, the server executes each call at most once.',
  note: '05-exactly-once#keep-the-answer',
  shape: 'swarm',
  witnesses: {
    duplicate: 'a duplicate request arrived after its call had been executed',
    crossing: 'a request was overtaken by a newer call from the same node',
    life: 'a client made a call after a restart',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = ['c1', 'c2', 'c3'];
    watchWitnesses(story);
    const banks = ['bank', 'branch'];
    for (const id of banks) story.addBank({ think: dice.integer(0, 40) }, id);
    story.addClients(nodes, 2);
    nemesis.setDials(drawBadNetwork(dice));
    await story.untilStarted();
    const part = dice.between(0, 0.5);
    nemesis.tamper({ where: () => dice.chance(part) }, withMoreInExtra);
    const kinds = ['one-way', 'isolate', 'halves'] as const;
    story.scheduleFromNow(
      generateSwarm(story.seed, { nodes: [...banks, ...nodes], until: BUSY, kinds }),
    );
    const crashes = { victims: nodes, until: BUSY, gap: [400, 2000], down: [30, 1000] } as const;
    story.scheduleFromNow(
      generateStorm(story.seed, crashes).map((fault) => ({ ...fault, id: `crash-${fault.id}` })),
    );
    const workload = widenWorkload(story, {
      busy: BUSY,
      nodes,
      banks,
      clients: 2,
      open: 16,
      gap: dice.between(500, 3000),
      calls: 36,
      // A call that times out, perhaps without being executed, must not block later calls.
      within: () => (dice.chance(0.2) ? dice.between(50, 500) : 10_000),
    });
    startTraffic(story, workload);
    const faults = harassCalls(story, workload.busy, { crashing: nodes, surviving: banks });
    forgeStrangeExtras(story, nodes);
    for (let i = 0; i < 5; i++)
      nemesis.forge('stranger', 'bank', drawStrangeMessage(dice), dice.between(0, BUSY));
    for (const strange of STRANGE) {
      nemesis.forge(dice.pick(nodes), 'bank', strange, dice.between(0, BUSY));
    }
    await faults.waitForResults();
    await recoverWithout(story, ['branch', 'c3']);
    await story.sleep(1000);
  },
});

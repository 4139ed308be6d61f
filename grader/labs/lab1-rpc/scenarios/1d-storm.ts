import { generateStorm, type Millis, type NodeId } from '#harness';
import {
  drawBadNetwork,
  crashWhenBusy,
  createCallDrawer,
  defineScenario,
  drawNames,
  harassCalls,
  isOffered,
  recoverWithout,
  startTraffic,
  type BankStory,
  type DrawnCall,
} from '#kit/lab1';
import { drawDuration } from '#kit/wide';

const BUSY = 4000;
const NODES = ['c1', 'c2'];

/** An intent that the scenario will submit, and its progress so far. */
type IntentPlan = DrawnCall & {
  readonly node: NodeId;
  readonly to: NodeId;
  readonly name: string;
  readonly memo: string;
  /** The nodes that crashed after this intent was accepted and before its outcome was returned. */
  readonly crashed: Set<NodeId>;
  promised?: true;
  hasOutcome?: true;
  forgotten?: true;
};

/** Submits an intent, usually waits for its outcome, and sometimes forgets it. Stops on a crash. */
async function runIntent(story: BankStory, plan: IntentPlan): Promise<void> {
  const { dice, world } = story;
  const { node, to, name, memo, method, args } = plan;
  const lives = () => world.nodes.get(node)?.lifeCount;
  const life = lives();
  const survives = async (ms: Millis): Promise<boolean> => {
    await story.sleep(ms);
    return lives() === life;
  };
  if (!plan.promised && !(await survives(dice.between(0, BUSY / 2)))) return;
  // An application may resubmit an accepted intent, with or without a restart in between.
  if (!plan.promised || dice.chance(0.2))
    await story.intend(node, name, method, { memo, ...args }, to);
  plan.promised = true;
  if (dice.chance(0.3) && !(await survives(drawDuration(dice, 1, BUSY / 2)))) return;
  // Always wait for a refused intent. It adds no ledger entry, so the rules need its outcome.
  if (!isOffered(method) || dice.chance(0.9)) {
    await story.outcome(node, name);
    plan.hasOutcome = true;
    if (dice.chance(0.7)) return;
  }
  plan.forgotten = true;
  await story.forget(node, name);
}

/** Plans 12 intents across two nodes or the maximum of 16 on one node. */
function planIntents(story: BankStory): IntentPlan[] {
  const isCrowded = story.isCase(CASES.crowded);
  const drawCall = createCallDrawer(story);
  return drawNames(story.dice, isCrowded ? 16 : 12).map((name, i) => ({
    node: isCrowded || i < 6 ? 'c1' : 'c2',
    to: i % 4 === 3 ? 'branch' : 'bank',
    name,
    memo: story.nextMemo(),
    crashed: new Set(),
    ...drawCall(),
  }));
}

/** Resumes a client's intents whenever it starts, and records the crashes that each intent sees. */
function followRestarts(story: BankStory, plans: readonly IntentPlan[]): void {
  story.on('crash', ({ node: down }) => {
    for (const { node, promised, hasOutcome, crashed } of plans) {
      if (promised && !hasOutcome) crashed.add(down);
      story.witness('both', crashed.has(node) && crashed.has('bank'));
    }
  });
  story.on('start', ({ node }) => {
    if (story.isEnding) return;
    for (const one of plans) if (one.node === node && !one.forgotten) void runIntent(story, one);
  });
}

const CASES = {
  crowded: { seeds: [2], every: 4, name: 'one client has 16 intents' },
  long: { seeds: [3], every: 4, name: 'the faults last at least 15 seconds' },
};

export default defineScenario({
  steps: ['D4'],
  points: 3,
  title: 'each intent is carried out exactly once, despite crashes and network faults.',
  note: '05-exactly-once#intents',
  shape: 'swarm',
  cases: CASES,
  witnesses: { both: 'a client and the bank both crashed while an intent was pending' },
  async run(story) {
    const { nemesis, dice } = story;
    const plans = planIntents(story);
    const busy = story.isCase(CASES.long) ? drawDuration(dice, 15_000) : BUSY;
    followRestarts(story, plans);
    for (const id of ['bank', 'branch']) story.addBank({ think: dice.integer(0, 30) }, id);
    for (const node of NODES) story.addNode(node, { durable: true, clients: 1 });

    nemesis.setDials(drawBadNetwork(dice));
    await story.untilStarted();
    const victims = ['bank', ...NODES];
    story.scheduleFromNow(
      generateStorm(story.seed, { victims, until: BUSY, gap: [50, 500], down: [30, 400] }),
    );
    for (const node of victims) crashWhenBusy(story, node);
    const calls = startTraffic(story, { nodes: NODES, clients: 1, open: 2, gap: 800, calls: 15 });
    await harassCalls(story, busy, { crashing: [...victims, 'branch'] }).waitForResults('outcome');
    await recoverWithout(story, ['branch', 'c2']);
    calls.stop();
    await story.until(() => plans.every(({ hasOutcome }) => hasOutcome), 8000);
  },
});

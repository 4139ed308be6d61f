/**
 * A randomized version of the scripted stories in plots/. In each turn, one group of servers
 * (usually a bare majority) can communicate, and clients call some of them. A turn ends when the
 * calls return or time out, or is interrupted at a send or save of a kind that is new in this turn.
 * Blocked messages may arrive in a later turn. The last turns only read.
 */
import type { Dice, Millis, NodeId } from '#harness';
import type { Fault, Key, Text } from '../../../../../labs/lab7-project/types.ts';
import { kindOfSave } from '../../../../kit/wide/event-kinds.ts';
import { OVER_10, OVER_128 } from '../../../../kit/wide/index.ts';
import type { Client } from '../client.ts';
import { healAndRead, runDuelsOn } from '../duels.ts';
import type { ProjectStory } from '../project-story.ts';
import { endsAbruptly } from '../setup.ts';
import { pickFaultProfile, type FaultProfile } from './fault-profile.ts';
import { Switchboard } from './switchboard.ts';

/** The timeout for a turn. A group may be unable to answer, so it's better to move on. */
const TURN_TIME: Millis = 2500;
/** Limits contention, since the 10 s deadline isn't meant for many competing calls. */
const MAX_OPEN_CALLS = 5;
/**
 * Event budgets, which keep a program with slow calls and frequent heartbeats from reaching the
 * run's event limit.
 */
const MAX_EVENTS = { turns: 20_000, reads: 100_000 } as const;
/** Write counts that are large enough to trigger a snapshot or a chunked state transfer. */
const MANY_WRITES = [OVER_10, OVER_10, OVER_10, OVER_10, 24, 24, 70, OVER_128];

const hasEventBudget = (
  { world }: ProjectStory,
  phase: keyof typeof MAX_EVENTS = 'turns',
): boolean => world.kernel.eventCount < MAX_EVENTS[phase];

class Turns {
  readonly #client: Client;
  readonly #story: ProjectStory;
  readonly #dice: Dice;
  readonly #profile: FaultProfile;
  readonly #board: Switchboard;
  /** Whether each write uses a new key, so that later writes can't hide a lost one. */
  readonly #hasFreshKeys: boolean;
  readonly #keys: Key[] = ['x'];
  readonly #values: Text[] = [];
  #group: readonly NodeId[] = [];
  /** The kinds of sends and saves seen in this turn, and each server's message count. */
  readonly #moments = new Set<string>();
  readonly #sent = new Map<NodeId, number>();
  #phase: 'may-be-cut' | 'whole' | 'over' = 'over';

  constructor(client: Client, hasRestarts: boolean) {
    const { story } = client;
    [this.#client, this.#story, this.#dice] = [client, story, story.dice];
    this.#profile = pickFaultProfile(story.dice, hasRestarts);
    this.#hasFreshKeys = client.workload === 'store' && story.dice.chance(0.35);
    this.#board = new Switchboard(story, (node, kind) => this.#onSendOrSave(node, kind));
    story.on('durable', ({ node, cells }) => this.#onSendOrSave(node, kindOfSave(cells), true));
    story.on('send', ({ node }) => this.#sent.set(node, (this.#sent.get(node) ?? 0) + 1));
  }

  /** Makes a random read or write. Writes occasionally reuse an earlier value. */
  #call(node: NodeId, reads = this.#profile.reads): Promise<void> {
    const [client, dice, keys, values] = [this.#client, this.#dice, this.#keys, this.#values];
    if (this.#story.openCalls >= MAX_OPEN_CALLS) return this.#awaitOpenCall();
    if (dice.chance(reads)) return client.read(node, dice.pick(keys.slice(-2)));
    if (this.#hasFreshKeys) keys.push(`k${keys.length}`);
    const isOld = values.length > 1 && client.workload !== 'consensus' && dice.chance(0.15);
    values.push(isOld ? dice.pick(values) : client.nextValue());
    const write = this.#hasFreshKeys ? 'overwrite' : 'write';
    return client[write](node, keys.at(-1) ?? '', values.at(-1));
  }

  async #awaitOpenCall(): Promise<void> {
    const [story, open] = [this.#story, this.#story.openCalls];
    await story.until(() => story.openCalls < open, TURN_TIME + story.pace);
  }

  /** Picks the next majority. It favors servers outside the previous one, to minimize overlap. */
  #pickMajority(): readonly NodeId[] {
    const [dice, last] = [this.#dice, this.#group];
    const servers = dice.shuffled(this.#story.servers);
    const missing = servers.filter((node) => !last.includes(node));
    const count = (node: NodeId): number => this.#sent.get(node) ?? 0;
    const [leader] = last.toSorted((a, b) => count(b) - count(a));
    const isDeposed = dice.chance(this.#profile.deposes);
    const order = [...missing.slice(0, dice.pick([0, 1, 2, 2, 2, 2])), ...servers];
    const wanted = new Set(order.filter((node) => !isDeposed || node !== leader));
    return [...wanted].slice(0, Math.floor(servers.length / 2) + 1);
  }

  /**
   * Starts a turn in which `group` is connected. The other servers may form a second group.
   * @param flips how many random one-way links to toggle between connected and disconnected
   */
  #begin(group: readonly NodeId[], phase: 'may-be-cut' | 'whole' | 'over', flips = 0): void {
    const hasTwoSides = this.#dice.chance(0.5);
    const flipped = Array.from({ length: flips }, () => this.#dice.shuffled(this.#story.servers));
    this.#board.connect((from, to) => {
      const isOneSide = group.includes(from) === group.includes(to);
      const talks = isOneSide && (group.includes(from) || hasTwoSides || from === to);
      return talks !== flipped.some(([a, b]) => a === from && b === to);
    });
    [this.#group, this.#phase] = [group, phase];
    this.#moments.clear();
    this.#sent.clear();
  }

  #restart(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#story.nemesis.crash(node, { for: 0.5 });
  }

  /**
   * May inject a fault or a call when a server sends or saves. Within a turn, it reacts only to the
   * first message of each kind, and to each server's first save of each kind.
   */
  #onSendOrSave(node: NodeId, form: string, isSave = false): void {
    const [story, dice, profile] = [this.#story, this.#dice, this.#profile];
    const moment = isSave ? `${node} ${form}` : form;
    if (this.#phase === 'over' || !this.#group.includes(node) || this.#moments.has(moment)) return;
    this.#moments.add(moment);
    const kind = `${isSave ? 'save' : 'send'} ${form}`;
    const soon = (act: () => void): void => void story.sleep(0).then(act);
    const mayCut = this.#phase === 'may-be-cut';
    const isCut = mayCut && profile.makes('cut', kind);
    if (isCut) this.#cut(node);
    if (isCut ? dice.chance(profile.restarts) : mayCut && profile.makes('restart', kind)) {
      // After a save, crash immediately, before the code that follows the save can run.
      if (isSave) this.#restart([node]);
      else soon(() => this.#restart([node]));
    }
    if (isCut) return;
    if (profile.makes('release', kind))
      soon(() => this.#board.release(dice.pick([[node], this.#group])));
    if (mayCut && profile.makes('call', kind)) soon(() => void this.#call(node, 0.5));
  }

  /**
   * Interrupts the turn. Messages that `node` is sending at this instant reach a random subset of
   * the group, and all later messages are blocked.
   */
  #cut(node: NodeId): void {
    const [story, now, share] = [this.#story, this.#story.now(), this.#dice.pick([0, 0, 0.5, 1])];
    const reached = this.#group.filter(() => this.#dice.chance(share));
    this.#phase = 'over';
    this.#board.connect((from, to) => from === node && story.now() === now && reached.includes(to));
  }

  async #finish(calls: readonly Promise<void>[]): Promise<void> {
    let isDone = false;
    void Promise.all(calls).then(() => (isDone = true));
    await this.#story.waitUntil(() => isDone || this.#phase === 'over', TURN_TIME);
    this.#phase = 'over';
  }

  /** @param mayPause whether the servers outside the group may be paused during the turn */
  async takeTurn(mayPause: boolean): Promise<void> {
    const [story, dice, profile] = [this.#story, this.#dice, this.#profile];
    const group = dice.chance(0.1) ? story.servers : this.#pickMajority();
    const others = story.servers.filter((node) => !group.includes(node));
    this.#begin(group, 'may-be-cut', dice.pick([0, 0, 0, 0, 0, 0, 1, 2]));
    const paused = mayPause && dice.chance(0.3) ? others : [];
    const pauses = paused.map((node) => story.nemesis.pause(node));
    if (profile.makes('release', 'begin')) this.#board.release(group);
    const actor = dice.pick(group);
    const rivals = dice.chance(profile.rivals) ? [dice.pick([actor, dice.pick(group)])] : [];
    const isResumed = group.some((node) => story.isBusy(node)) && dice.chance(0.3);
    await this.#finish(
      isResumed ? [this.#awaitOpenCall()] : [actor, ...rivals].map((node) => this.#call(node)),
    );
    for (const pause of pauses) pause.end();
    // A server outside the group may believe that it is still the leader.
    if (others.length > 0 && dice.chance(0.25)) void this.#call(dice.pick(others), 0.6);
    if (dice.chance(0.7)) this.#board.connect(() => false);
    await story.sleep(3);
    if (profile.makes('release', 'end')) this.#board.release(story.servers);
    await story.sleep(3);
    if (!dice.chance(profile.restarts / 3)) return;
    this.#restart(dice.pick([story.servers, group, [dice.pick(story.servers)]]));
    await story.sleep(1);
  }

  async writeMany(): Promise<void> {
    const [story, dice] = [this.#story, this.#dice];
    this.#begin(this.#pickMajority(), 'over');
    for (let left = dice.pick(MANY_WRITES); left > 0 && hasEventBudget(story); left--) {
      const write = story.put(dice.pick(this.#group), 'many', this.#client.nextValue());
      if (!(await story.waitFor(write, TURN_TIME))) return;
    }
  }

  async readAll(): Promise<void> {
    this.#begin(this.#pickMajority(), 'whole');
    const reader = this.#dice.pick(this.#group);
    for (const key of this.#keys.toReversed()) {
      this.#phase = 'whole';
      const { answers } = this.#story;
      await this.#finish([this.#client.read(reader, key)]);
      if (this.#story.answers === answers || !hasEventBudget(this.#story, 'reads')) return;
    }
  }
}

/**
 * Starts the servers and runs the turns. `faults` defaults to all that the program claims. Turns
 * drop messages, so this runs duels instead if the faults don't include `loss`.
 */
export async function runTurns(client: Client, faults?: readonly Fault[]): Promise<void> {
  const { story, workload } = client;
  const { dice, nemesis } = story;
  // Favor three servers, where a specific sequence of faults is most likely to occur.
  const servers = await client.startServers(dice.pick([3, 3, 3, 3, 3, 4, 5, 5]));
  const has = (fault: Fault): boolean => faults?.includes(fault) ?? story.isClaimed(fault);
  if (!has('loss')) return runDuelsOn(client, servers, faults);
  if (dice.chance(0.5)) await client.warmUp(workload === 'consensus' ? 'first' : 'x');
  if (dice.chance(0.2)) {
    const later = { kind: 'exponential', min: 0, mean: dice.pick([5, 60]) } as const;
    nemesis.setDials({ reorder: { part: 0.4, later }, duplication: dice.pick([0, 0.3]) });
  }
  if (has('clock') && dice.chance(0.3))
    nemesis.beginFault({ kind: 'skew', node: dice.pick(servers), rate: dice.pick([0.1, 10]) });
  const turns = new Turns(client, has('restart'));
  const manyAt = workload === 'store' && dice.chance(0.15) ? dice.integer(0, 3) : -1;
  const [count, answered] = [dice.integer(5, 12), story.answers];
  for (let i = 0; i < count && hasEventBudget(story); i++) {
    // Once a value is decided, more turns are unlikely to find a bug.
    if (workload === 'consensus' && story.answers > answered + 1) break;
    if (i === manyAt) await turns.writeMany();
    await turns.takeTurn(has('clock'));
  }
  if (endsAbruptly(story)) return;
  for (let i = 0; i < 2 && hasEventBudget(story); i++) await turns.readAll();
  if (story.hasFinalCheck) return;
  // Kill a minority, because a stuck server goes unnoticed until it is needed for a quorum.
  if (has('death') && dice.chance(0.6))
    for (const node of servers.slice(0, Math.floor((servers.length - 1) / 2))) story.kill(node);
  await healAndRead(client, 'x', []);
}

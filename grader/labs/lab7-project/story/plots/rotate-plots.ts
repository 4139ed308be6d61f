/** Names the plots, and turns a list of them into a scenario's cases. */
import type { Cases } from '../../../../kit/cases.ts';
import { seedNumber } from '../../../../kit/wide/index.ts';
import type { Client } from '../client.ts';
import type { ProjectStory } from '../project-story.ts';
import { openStage, type Stage } from '../stage.ts';
import * as absences from './absences.ts';
import * as halfDone from './half-done.ts';
import * as late from './late.ts';

type Plot = (stage: Stage) => Promise<void>;

/**
 * Runs `other` instead of `usual` where it applies, but only in scenarios with `variesSetup`. The
 * case's name must be true of both.
 */
const varyPlot =
  (usual: Plot, other: Plot, applies: (story: ProjectStory) => boolean): Plot =>
  (stage) =>
    (stage.story.variesSetup && applies(stage.story) ? other : usual)(stage);

/** Each plot, with the name of its case. */
const PLOTS = {
  readHalfDoneWrite: ['a partial write is read on different servers', halfDone.readHalfDoneWrite],
  leaveHalfDoneWrite: [
    'other servers carry on after a partial write',
    varyPlot(
      halfDone.readHalfDoneWrite,
      (stage) =>
        (stage.cast.length === 5 ? halfDone.missLeaderChange : halfDone.replaceFinisher)(stage),
      ({ workload }) => workload !== 'register',
    ),
  ],
  overwriteHalfDoneWrite: ['a newer write follows a partial one', halfDone.overwriteHalfDoneWrite],
  repeatOldValue: ['a partial write repeats an old value', halfDone.repeatOldValue],
  finishOlderWrite: ['a read finds the older of two partial writes', halfDone.finishOlderWrite],
  resumeOlderWrite: ['an older partial write spreads late', halfDone.resumeOlderWrite],
  outbidHalfDoneWrite: [
    'a newer write competes with a partial one',
    varyPlot(
      halfDone.overwriteHalfDoneWrite,
      halfDone.acceptInTwoBallots,
      ({ workload, servers }) => workload === 'consensus' && servers.length === 3,
    ),
  ],
  writeAgain: ['a server writes again after a partial write', halfDone.writeAgainWithoutRestart],
  writeAfterRestart: ['a server restarts after a partial write', halfDone.writeAgainAfterRestart],
  raceOnOneServer: ['two writes race on one server', late.raceTwoWrites(1)],
  raceOnTwoServers: ['two writes race on different servers', late.raceTwoWrites(2)],
  overtakeWrite: ['two writes stall on overlapping majorities', late.overtakeWrite],
  crowdOneServer: ['calls pile up on a disconnected server', late.crowdOneServer],
  deliverOldReplies: ['old replies arrive after a new request', late.deliverOldReplies],
  hearOneStraggler: ['a read first reaches only stale servers', late.hearOneStraggler],
  deliverOldCopies: ['duplicates of old messages arrive after a write', late.deliverOldCopies],
  repeatOldRequest: ["a write's messages arrive again after the next write", late.repeatOldRequest],
  outlastOutage: ['a call is blocked for a minute or more', late.outlastOutage],
  dieWithOpenCalls: ['a server dies during several writes', absences.dieWithOpenCalls],
  callBothSides: ['both sides of a partition are called', absences.callBothSides],
  repeatRepliesToOldLeader: [
    'both sides of a partition are called, and old messages may arrive again',
    varyPlot(
      absences.callBothSides,
      absences.repeatRepliesToOldLeader,
      ({ workload }) => workload === 'store',
    ),
  ],
  writeOnBothSides: [
    'writes compete across a partition',
    varyPlot(
      absences.callBothSides,
      absences.interruptInTurn,
      ({ workload, servers }) => workload === 'consensus' && servers.length === 5,
    ),
  ],
  replaceFollower: ["a follower's messages reach only the leader", absences.replaceFollower],
  missManyWrites: ['a server misses many writes', absences.missManyWrites],
  cutOffInTurn: ['each server in turn is isolated during a write', absences.cutOffInTurn],
  interruptInTurn: [
    'partitions interrupt the writers in turn',
    varyPlot(
      absences.cutOffInTurn,
      absences.interruptInTurn,
      ({ workload }) => workload === 'consensus',
    ),
  ],
  restartAllInCall: ['all servers restart during a write', absences.restartAllInCall],
  restartInSave: ['followers restart while they save a write', absences.restartInSave],
  restartInTakeover: ['a server restarts during a leader change', absences.restartInTakeover],
  restartAfterRival: [
    'a server restarts during a leader change, or after two partial writes',
    varyPlot(
      absences.restartInTakeover,
      halfDone.finishOlderWrite,
      ({ workload }) => workload === 'consensus',
    ),
  ],
  restartOften: [
    'one server restarts many times',
    varyPlot(
      absences.restartOften,
      absences.missManyAttempts,
      (story) => story.workload === 'consensus' && seedNumber(story) % 40 > 20,
    ),
  ],
  restartFollowers: ['followers restart after replying to a writer', absences.restartFollowers],
  disturbWriters: [
    "a writer's clock is far ahead, or two writers are paused",
    varyPlot(
      absences.writeByFastClock,
      late.overtakePausedWrite,
      (story) => story.workload !== 'register' && story.isClaimed('loss') && seedNumber(story) > 4,
    ),
  ],
  outliveLease: ['a server with a slow clock misses a write', absences.outliveLease],
} satisfies Record<string, readonly [string, Plot]>;

type PlotId = keyof typeof PLOTS;

type PlotOptions = {
  readonly sizes?: readonly number[];
  readonly hasRestarts?: boolean;
  /**
   * Less frequent plots, run on three servers. Each gets one seed in twenty, starting at seed 5.
   */
  readonly once?: readonly PlotId[];
};

/** Cycles through the plots and then the cluster sizes by seed, to cover their combinations. */
export function rotatePlots(
  all: readonly PlotId[],
  { sizes = [3, 5], hasRestarts, once = [] }: PlotOptions = {},
): { readonly cases: Cases; readonly run: (client: Client) => Promise<void> } {
  const findRare = (seed: number): PlotId | undefined => once[((seed - 1) % 20) - 4];
  const findPlot = (seed: number): PlotId =>
    findRare(seed) ?? (all[(seed - 1) % all.length] as PlotId);
  const every = all.length * (once.length > 0 ? 20 : 1);
  const round = Array.from({ length: every }, (_, i) => i + 1);
  const cases = [...all, ...once].map((id) => {
    const seeds = round.filter((seed) => findPlot(seed) === id);
    return [id, { name: PLOTS[id][0], seeds, every }] as const;
  });
  return {
    cases: Object.fromEntries(cases),
    async run(client) {
      const seed = seedNumber(client.story);
      const size = findRare(seed) ? 3 : sizes[Math.floor((seed - 1) / all.length) % sizes.length];
      const stage = await openStage(client, size ?? 3, hasRestarts);
      await PLOTS[findPlot(seed)][1](stage);
      await stage.finish();
    },
  };
}

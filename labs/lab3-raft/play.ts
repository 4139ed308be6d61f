/**
 * Short demo runs, defined in plays/. Run `npm run play lab3 -- --story ID` and predict the
 * outcome. You can edit a play, for example to drop a different message, and predict again.
 */
import type { Play } from '#kit';
import { candidates } from './plays/candidates.ts';
import { elections } from './plays/elections.ts';
import { replicas } from './plays/replicas.ts';
import { voters } from './plays/voters.ts';
import { figure8Plays } from './plays/figure-8.ts';
import { followers } from './plays/followers.ts';
import { holes } from './plays/hole.ts';
import { lateReplies } from './plays/late-reply.ts';
import { liars } from './plays/liar.ts';
import { lives } from './plays/lives.ts';
import { logs } from './plays/logs.ts';
import { returningServers } from './plays/returning-server.ts';
import { membershipPlays } from './plays/two-changes.ts';

/** The plays, in the order that the `next:` line suggests them. */
export const plays: readonly Play[] = [
  ...elections,
  ...voters,
  ...candidates,
  ...followers,
  ...logs,
  ...figure8Plays,
  ...lateReplies,
  ...lives,
  ...holes,
  ...replicas,
  ...liars,
  ...returningServers,
  ...membershipPlays,
];

/** A ballot is a round number followed by a digit for the server: 31 is round 3 of server 1. */
import type { NodeId } from '#harness';

export type Ballot = number;

export const nextBallot = (above: Ballot, id: NodeId, servers: readonly NodeId[]): Ballot =>
  (Math.floor(above / 10) + 1) * 10 + servers.indexOf(id) + 1;

/** Ballot 0 has no owner. */
export const findOwner = (ballot: Ballot, servers: readonly NodeId[]): NodeId | undefined =>
  servers[(ballot % 10) - 1];

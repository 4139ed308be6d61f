import { startWith, type Start } from '../../../../../labs/lab3-raft/node.ts';
import {
  raftDecisions,
  type Decisions,
} from '../../../../../solutions/lab3-raft/raft-decisions.ts';
import { FourDesignsServer } from './four-designs-server.ts';

/** Starts the `four-designs` variant or a subclass, overriding some `raftDecisions` functions. */
export function startWithDesigns(changes: Partial<Decisions>, Base = FourDesignsServer): Start {
  class Server extends Base {
    override readonly decisions: Decisions = { ...raftDecisions, ...changes };
  }
  return startWith({ createRaft: (...args) => new Server(...args).start() });
}

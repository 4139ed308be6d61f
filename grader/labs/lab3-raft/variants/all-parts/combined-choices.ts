/**
 * Makes as many of the allowed choices as fit together. It is `four-designs` with learners, silent
 * stickiness, one request in flight, a quorum check, reads that wait for heartbeats, a late apply,
 * delayed changes, outsiders that start elections, and a removed leader that lingers.
 */
import type { Millis } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import type { Follower, Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { FourDesignsServer } from '../../mutants/shared/four-designs-server.ts';
import { withPassiveReads } from '../step-e3/reads-with-heartbeats.ts';
import { withLateApply } from '../step-e4/applies-later.ts';
import { withFarewell } from '../step-e4/says-farewell.ts';
import { withDelayedChanges } from '../step-e4/waits-while-outsiders-stand.ts';
import { PatientLeadership, withSilence } from './choice-silent-and-patient.ts';

/** The longest of this server's election timeouts. */
const QUORUM_TIMEOUT: Millis = 300;

class CheckedLeadership extends withPassiveReads(PatientLeadership) {
  readonly #heard = new Set<Follower>();

  protected override handleAppendReply(
    ...replied: Parameters<PatientLeadership['handleAppendReply']>
  ): void {
    this.#heard.add(replied[0]);
    super.handleAppendReply(...replied);
  }

  protected override handleInstallReply(
    ...replied: Parameters<PatientLeadership['handleInstallReply']>
  ): void {
    this.#heard.add(replied[0]);
    super.handleInstallReply(...replied);
  }

  /** Whether a majority has replied since the last call. */
  checkQuorum(): boolean {
    const heard = [...this.followers].filter(([, one]) => this.#heard.has(one)).map(([id]) => id);
    this.#heard.clear();
    return this.server.hasMajority(new Set([this.server.env.id, ...heard]));
  }
}

const Base = withFarewell(withLateApply(withSilence(withDelayedChanges(FourDesignsServer))));

class CombinedServer extends Base {
  /** A3: a leader may step down "if it hasn't heard from a majority for an election timeout." */
  protected override becomeLeader(): Leadership {
    const leadership = new CheckedLeadership(this);
    this.env.spawn('check quorum', async () => {
      do await this.env.sleep(QUORUM_TIMEOUT);
      while (this.leadership === leadership && leadership.checkQuorum());
      if (this.leadership === leadership) this.stepDown();
    });
    return super.becomeLeader(leadership);
  }
}

export const start = startWith({ createRaft: (...args) => new CombinedServer(...args).start() });

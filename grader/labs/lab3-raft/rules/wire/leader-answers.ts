/** What a server answers to the service above it: `status` is true, and a leader takes commands. */
import type { Millis, Plain } from '#harness';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import type { RuleContext } from '../rule-texts.ts';
import { formatMs, isFields, proof, toText } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { ServerMoment } from '../facts/challenge-history.ts';
import { describeRequest } from '../texts/descriptions.ts';
import type { SentRequest } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { ServerState } from '../facts/server-state.ts';
import { ELECTION_TIMEOUT_MAX, HEARTBEAT_INTERVAL } from './wire.ts';

const RULES = ['reports-status', 'accepts-proposals'] as const;
type Context = RuleContext<typeof RULES>;

/** A leader that has just given up may still send what it had begun, for so long. */
const MAX_TIME_TO_STOP: Millis = 2 * HEARTBEAT_INTERVAL;
/** So long after a transfer has begun, a leader may refuse proposals. */
const MAX_TRANSFER_TIME: Millis = 1.2 * ELECTION_TIMEOUT_MAX;

/** A server that had led a term answered as if it did not lead. It is wrong if it leads on. */
type Denial = ServerMoment & {
  readonly rule: (typeof RULES)[number];
  readonly life: number;
  readonly term: Term;
  readonly answer: string;
  readonly cause: string;
};

export const leaderAnswerRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new LeaderAnswerRules(context, facts);
  return {
    onStatus: (server, value, { at }) => rules.checkStatus(server, value, at),
    onProposalRefused: (server, command, { at }) => rules.recordRefusal(server, command, at),
    onRequest: (request, server) => {
      if (request.method !== 'RequestVote') rules.checkDenial(request, server);
    },
  };
}

const ownTimeSince = (server: ServerState, since: ServerMoment, at: Millis): Millis =>
  (server.awakeTime(at) - since.awake) * server.clock.slowestSince(server.startedAt);

class LeaderAnswerRules extends RulesWithFacts<Context, RunFacts> {
  readonly #denials = new Map<ServerState, Denial>();

  checkStatus(server: ServerState, value: Plain, at: Millis): void {
    const { id, knownTerm, campaigns } = server;
    const answer = `status returns ${toText(value)}`;
    const tell = (why: string): void =>
      this.report('reports-status', id, `On ${id}, ${answer}, but ${why}.`, [
        proof(at, id, answer),
      ]);
    const { term, isLeader } = isFields(value) ? value : { term: null, isLeader: null };
    if (typeof term !== 'number' || typeof isLeader !== 'boolean')
      return tell('it must return a number as term, and true or false as isLeader');
    if (term < knownTerm) return tell(`${id} already knew term ${knownTerm}`);
    if (!isLeader) return this.#recordDenial(server, at, { rule: 'reports-status', answer });
    const votes = 1 + (campaigns.get(term)?.granted.size ?? 0);
    if (votes < this.facts.majority && !this.facts.members)
      tell(`since its last start, ${id} has not won the votes of a majority in term ${term}`);
  }

  recordRefusal(server: ServerState, command: Plain, at: Millis): void {
    // Where servers come and go, a leader may refuse a change, or be about to leave.
    if (this.facts.members) return;
    const { transfer } = server.challenges;
    if (transfer && ownTimeSince(server, transfer, at) <= MAX_TRANSFER_TIME) return;
    const cause = transfer
      ? ` It was last asked to hand over ${formatMs(at - transfer.at)} before that. A transfer ` +
        `ends after ${ELECTION_TIMEOUT_MAX} ms, or with the leadership.`
      : '';
    const answer = `propose returns undefined for the command ${toText(command) || "''"}`;
    this.#recordDenial(server, at, { rule: 'accepts-proposals', answer, cause });
  }

  #recordDenial(
    server: ServerState,
    at: Millis,
    { cause = '', ...said }: Pick<Denial, 'rule' | 'answer'> & { readonly cause?: string },
  ): void {
    const { life, leadingTerm: term } = server;
    const earlier = this.#denials.get(server);
    if (term === 0 || server.newestHeardTerm > term) return;
    if (earlier?.life === life && earlier.term === term) return;
    this.#denials.set(server, { ...said, cause, life, term, at, awake: server.awakeTime(at) });
  }

  checkDenial(request: SentRequest, server: ServerState): void {
    const denial = this.#denials.get(server);
    const { id, life } = server;
    if (denial?.life !== life || denial.term !== request.args.term) return;
    if (ownTimeSince(server, denial, request.at) <= MAX_TIME_TO_STOP) return;
    const { rule, term, at, answer, cause } = denial;
    const text = `${id} leads term ${term} before and after ${formatMs(at)}, when ${answer}.`;
    this.report(rule, id, text + cause, [
      ...server.citeLeading(term),
      proof(at, id, answer),
      proof(request.at, id, `${describeRequest(request)}, to ${request.to}`),
    ]);
  }
}

import { testAnswers } from './shared-tests.ts';

/** Costs a needless snapshot, although the follower's hint meets step D1's first condition. */
const RESUMES_AT_LAST_ENTRY = {
  from: 'conflictTerm) return index + 1;',
  to: 'conflictTerm) return index;',
};

const MISTAKES = [
  {
    step: 'A1',
    killer: '3a-new-term',
    mistake: 'grants a vote in an old term',
    from: 'args.term !== ballot.currentTerm',
    to: 'false',
  },
  {
    step: 'A2',
    killer: '3a-split-votes',
    mistake: 'waits for a dead voter before it leads',
    from: /const reply = await (this.*RequestVote.*);/,
    to:
      'const call = $1; (voters.calls ??= []).push(call);' +
      'const reply = await call; await Promise.all(voters.calls);',
  },
  {
    step: 'A2',
    killer: '3a-one-heartbeat',
    mistake: 'keeps its deadline after voting',
    from: /(args.candidateId\);)\s+this.resetElectionTimer\(\);/,
    to: '$1',
  },
  {
    step: 'A2',
    killer: '3a-one-heartbeat',
    mistake: 'resets its timer when it refuses a vote',
    from: 'if (voteGranted)',
    to: 'this.resetElectionTimer(); $&',
  },
  {
    step: 'A2',
    killer: '3a-one-voice',
    mistake: 'stays leader in a newer term',
    from: 'this.stepDown();',
    to: '',
  },
  {
    step: 'A2',
    killer: '3a-one-voice',
    mistake: 'reports a candidate as the leader',
    from: "isLeader: this.role === 'leader'",
    to: "isLeader: this.role !== 'follower'",
  },
  {
    step: 'A2',
    killer: '3a-quiet-leader',
    mistake: 'sends heartbeats half as often as required',
    from: 'sleep(HEARTBEAT_INTERVAL)',
    to: 'sleep(2 * HEARTBEAT_INTERVAL)',
  },
  {
    step: 'A3',
    killer: '3a-late-votes',
    mistake: 'counts votes from an earlier term',
    from: "!this.isStill('candidate', args.term)",
    to: "this.role !== 'candidate'",
  },
  {
    step: 'A3',
    killer: '3a-newer-term',
    mistake: 'keeps its vote when a reply has a newer term',
    from: /this.observeTerm\(reply.term\);/g,
    to: 'if (reply.term > this.currentTerm) { this.currentTerm = reply.term; this.stepDown(); }',
  },
  {
    step: 'B1',
    killer: '3b-shorter-history',
    mistake: 'campaigns with an empty log',
    from: '...this.logEnd()',
    to: 'lastLogIndex: 0, lastLogTerm: 0',
  },
  {
    step: 'B1',
    killer: '3b-conflict',
    mistake: 'keeps a conflicting entry from a newer term',
    from: 'termAt(log, index) !== entry.term',
    to: '(termAt(log, index) ?? 0) < entry.term',
  },
  {
    step: 'B1',
    killer: '3b-shorter-history',
    mistake: 'refuses a longer log that ends in the same term',
    from: /(\.lastLogIndex) >=/,
    to: '$1 ===',
  },
  {
    step: 'B1',
    killer: '3b-conflict',
    rule: 'accepts-matching-entries',
    mistake: 'refuses entries that would make its log less up-to-date',
    from: 'this.saveLog(merged(this.log, args.prevLogIndex, args.entries));',
    to: `const log = merged(this.log, args.prevLogIndex, args.entries);
      const end = { lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) };
      if (!isUpToDate(end, this.logEnd())) return { term: this.currentTerm, success: false };
      this.saveLog(log);`,
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'adds to nextIndex, up to the end of its log',
    from: 'args.prevLogIndex + args.entries.length);',
    to: 'Math.min(progress.nextIndex - 1 + args.entries.length, lastIndex(this.log)));',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'adds to nextIndex on each success',
    from: 'args.prevLogIndex + args.entries.length);',
    to: 'progress.nextIndex - 1 + args.entries.length);',
  },
  {
    step: 'B2',
    killer: '3b-late-refusals',
    mistake: 'decrements nextIndex on each rejection',
    from: 'Math.max(args.prevLogIndex, progress.matchIndex + 1)',
    to: 'progress.nextIndex - 1',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'ignores MAX_ENTRIES',
    from: 'nextIndex, MAX_ENTRIES',
    to: 'nextIndex, Infinity',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'retries only with the next heartbeat',
    from: 'await this.replicate(peer, progress);',
    to: '',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'resends everything on each proposal',
    from: 'return { index:',
    to: 'for (const follower of this.progress) void this.replicate(...follower); $&',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'refuses a falsy command',
    from: "this.role !== 'leader'",
    to: '$& || !command',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'accepts a command as a candidate',
    from: "this.role !== 'leader'",
    to: "this.role === 'follower'",
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    mistake: 'retries after it is deposed',
    from: "!this.isStill('leader', args.term)",
    to: 'false',
  },
  {
    step: 'B2',
    killer: '3b-late-refusals',
    mistake: 'backs up below matchIndex',
    from: 'Math.max(args.prevLogIndex, progress.matchIndex + 1)',
    to: 'args.prevLogIndex',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    seed: 5,
    mistake: 'keeps its indexes from an earlier term',
    from: 'this.progress.set(',
    to: 'if (!this.progress.has(peer)) $&',
  },
  {
    step: 'B2',
    killer: '3b-concurrent',
    seed: 10,
    mistake: 'credits the success of a retry to the rejected request',
    from: /(async replicate.*?)\)(.*?Match\(progress, )(args.*?)\);(.*?await.*?progress)/s,
    to: '$1, end?: number)$2end ?? $3);$4, end ?? $3',
  },
  {
    step: 'B3',
    killer: '3b-phantom-replicas',
    mistake: 'counts an acknowledgment from an earlier term',
    from: "if (!this.isStill('leader', args.term)) return;",
    to: "if (this.role !== 'leader') return; progress = this.progress.get(peer);",
  },
  {
    step: 'B3',
    killer: '3b-late-answers',
    mistake: 'lowers its indexes on a late success',
    from: /Math.max\(progress.\w+, (index.*)\)/g,
    to: '$1',
  },
  {
    step: 'B4',
    killer: '3b-back-up',
    mistake: 'does not say where the conflicting term starts',
    from: 'return { conflictTerm, conflictIndex };',
    to: 'return { conflictTerm };',
  },
  {
    step: 'C3',
    killer: '3c-thrift',
    mistake: 'sends again after every success',
    from: 'args.prevLogIndex + args.entries.length);',
    to: '$& await this.replicate(peer, progress);',
  },
  {
    step: 'C3',
    killer: '3c-thrift',
    mistake: 'saves a repeated vote',
    from: 'votedFor === this.votedFor',
    to: 'false',
  },
  {
    step: 'D2',
    killer: '3d-same-term-tail',
    mistake: 'resumes at its last entry of the conflicting term',
    ...RESUMES_AT_LAST_ENTRY,
  },
  {
    step: 'E1',
    killer: '3e-late-yes',
    mistake: 'counts pre-votes after a heartbeat',
    from: 'this.heardLeaderAt !== heardLeaderAt',
    to: 'false',
  },
  {
    step: 'E1',
    killer: '3e-late-yes',
    seed: 5,
    mistake: 'counts pre-votes after it has become leader',
    from: '!this.isStill(role, currentTerm)',
    to: 'this.currentTerm !== currentTerm',
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'sends its successor only ten entries per heartbeat',
    from: 'nextIndex, MAX_ENTRIES',
    to: 'nextIndex, this.transfer ? 10 : MAX_ENTRIES',
  },
  {
    step: 'E2',
    killer: '3e-no-successor',
    mistake: 'steps down when it sends TimeoutNow',
    from: "const reply = await this.env.rpc.call(peer, 'TimeoutNow'",
    to: 'this.stepDown(); $&',
  },
  {
    step: 'E4',
    killer: '3e-leader-leaves',
    mistake: 'steps down when an entry before its removal commits',
    from: 'if (this.isOutsider()) this.stepDown();',
    to: 'if (!this.configuration().servers.includes(this.env.id)) this.stepDown();',
  },
  {
    step: 'E4',
    killer: '3e-cut-off',
    mistake: 'goes back to the initial configuration after a truncation',
    from: /(this.saveLog\(merged.*?;)(.*?)return (newestConfiguration\(this.log, base, index\));/s,
    to: `const before = this.configuration().index; $1
      if (this.configuration().index < before) this.lostAt = this.configuration().index; $2
      const newest = $3;
      return newest.index === this.lostAt ? { ...newest, servers: base } : newest;`,
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'hands over on any reply',
    from: 'progress.matchIndex < lastIndex(this.log)',
    to: 'false',
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'waits only until its successor has the committed entries',
    from: 'progress.matchIndex < lastIndex(this.log)) return;',
    to: 'progress.matchIndex < this.commitIndex) return;',
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'hands over only once its whole log is committed',
    from: 'progress.matchIndex < lastIndex(this.log)) return;',
    to: 'Math.min(progress.matchIndex, this.commitIndex) < lastIndex(this.log)) return;',
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'trusts nextIndex when a transfer starts',
    from: 'this.transfer = transfer;',
    to: `$& const { nextIndex } = this.progress.get(to);
      void this.handOverIfReady(to, { nextIndex, matchIndex: nextIndex - 1 });`,
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: "can't hand over an empty log",
    from: 'this.transfer?.to !== peer ||',
    to: '$& !progress.matchIndex ||',
  },
  {
    step: 'E2',
    killer: '3e-hand-over',
    mistake: 'hands over as soon as its successor has the snapshot',
    from: /(snapshot.lastIncludedIndex\);\s+await this.handOverIfReady\(peer, )progress/,
    to: '$1{ matchIndex: Infinity }',
  },
  {
    step: 'E2',
    killer: '3e-no-successor',
    mistake: 'lets an old timeout end a later transfer',
    from: 'if (this.transfer === transfer)',
    to: '',
  },
  {
    step: 'E3',
    killer: '3e-new-reader',
    mistake: 'ignores rejections during a read',
    from: "return this.isStill('leader', args.term)",
    to: '$& && reply.success',
  },
  {
    question: '3.1',
    mistake: 'waits for votes from an earlier term, and counts them',
    from: /('RequestVote', args), CALL_OPTIONS(.*?)!this.isStill\('candidate', args.term\)/s,
    to: "$1$2this.role !== 'candidate'",
  },
  {
    question: '3.2',
    mistake: 'forgets its vote in a restart',
    from: "env.disk.load('votedFor') ?? null",
    to: 'null',
  },
  {
    question: '3.3',
    mistake: 'votes without comparing logs',
    from: ' && isUpToDate(args, this.logEnd())',
    to: '',
  },
  {
    question: '3.4',
    mistake: 'truncates its log after every request',
    from: /(entries.slice\(offset\)\);\s+\}\s+\}\s+return) log;/,
    to: '$1 cutFrom(log, prevLogIndex + entries.length + 1);',
  },
  {
    question: '3.5',
    mistake: 'commits an old entry by counting replicas',
    from: 'termAt(log, index) === currentTerm',
    to: 'true',
  },
  {
    question: '3.6',
    mistake: 'restarts with an empty log',
    from: /(load\('votedFor'\).*\s+this.log =).*/,
    to: '$1 emptyLog;',
  },
  {
    question: '3.7',
    mistake: 'discards its whole log for any snapshot',
    from: 'termAt(log, lastIncludedIndex) === lastIncludedTerm',
    to: 'false',
  },
];

testAnswers('lab3', MISTAKES, [
  {
    step: 'B2',
    choice: 'sends each new entry in a request that starts with it',
    from: 'return { index:',
    to: `for (const [peer, progress] of this.progress) {
      const { nextIndex } = progress;
      progress.nextIndex = lastIndex(this.log);
      void this.replicate(peer, progress);
      progress.nextIndex = nextIndex;
    } $&`,
  },
  { step: 'D1', choice: "relies only on the follower's conflict hint", ...RESUMES_AT_LAST_ENTRY },
]);

import { testAnswers } from './shared-tests.ts';

testAnswers('lab3', [
  {
    step: 'A1',
    mistake: 'grants a vote in an old term',
    from: 'args.term !== ballot.currentTerm',
    to: 'false',
  },
  {
    step: 'A2',
    mistake: 'waits for a dead voter before it leads',
    from: /const reply = await (this.*RequestVote.*);/,
    to:
      'const call = $1; (voters.calls ??= []).push(call);' +
      'const reply = await call; await Promise.all(voters.calls);',
  },
  {
    step: 'A2',
    mistake: 'keeps its deadline after voting',
    from: /(args.candidateId\);)\s+this.resetElectionTimer\(\);/,
    to: '$1',
  },
  {
    step: 'A2',
    mistake: 'resets its timer when it refuses a vote',
    from: 'if (voteGranted)',
    to: 'this.resetElectionTimer(); $&',
  },
  { step: 'A2', mistake: 'stays leader in a newer term', from: 'this.stepDown();', to: '' },
  {
    step: 'A2',
    mistake: 'reports a candidate as the leader',
    from: "isLeader: this.role === 'leader'",
    to: "isLeader: this.role !== 'follower'",
  },
  {
    step: 'A3',
    mistake: 'counts votes from an earlier term',
    from: "!this.isStill('candidate', args.term)",
    to: "this.role !== 'candidate'",
  },
  {
    step: 'A3',
    mistake: 'keeps its vote when a reply has a newer term',
    from: /this.observeTerm\(reply.term\);/g,
    to: 'if (reply.term > this.currentTerm) { this.currentTerm = reply.term; this.stepDown(); }',
  },
  {
    step: 'B1',
    mistake: 'campaigns with an empty log',
    from: '...this.logEnd()',
    to: 'lastLogIndex: 0, lastLogTerm: 0',
  },
  {
    step: 'B1',
    mistake: 'keeps a conflicting entry from a newer term',
    from: 'termAt(log, index) !== entry.term',
    to: '(termAt(log, index) ?? 0) < entry.term',
  },
  {
    step: 'B1',
    mistake: 'refuses a longer log that ends in the same term',
    from: /(\.lastLogIndex) >=/,
    to: '$1 ===',
  },
  {
    step: 'B2',
    mistake: 'adds to nextIndex, up to the end of its log',
    from: 'args.prevLogIndex + args.entries.length);',
    to: 'Math.min(progress.nextIndex - 1 + args.entries.length, lastIndex(this.log)));',
  },
  {
    step: 'B2',
    mistake: 'adds to nextIndex on each success',
    from: 'args.prevLogIndex + args.entries.length);',
    to: 'progress.nextIndex - 1 + args.entries.length);',
  },
  {
    step: 'B2',
    mistake: 'decrements nextIndex on each rejection',
    from: 'Math.max(args.prevLogIndex, progress.matchIndex + 1)',
    to: 'progress.nextIndex - 1',
  },
  {
    step: 'B2',
    mistake: 'ignores MAX_ENTRIES',
    from: 'nextIndex, MAX_ENTRIES',
    to: 'nextIndex, Infinity',
  },
  {
    step: 'B2',
    mistake: 'retries only with the next heartbeat',
    from: 'await this.replicate(peer, progress);',
    to: '',
  },
  {
    step: 'B2',
    mistake: 'resends everything on each proposal',
    from: 'return { index:',
    to: 'for (const follower of this.progress) void this.replicate(...follower); $&',
  },
  {
    step: 'B2',
    mistake: 'refuses a falsy command',
    from: "this.role !== 'leader'",
    to: '$& || !command',
  },
  {
    step: 'B2',
    mistake: 'accepts a command as a candidate',
    from: "this.role !== 'leader'",
    to: "this.role === 'follower'",
  },
  {
    step: 'B2',
    mistake: 'retries after it is deposed',
    from: "!this.isStill('leader', args.term)",
    to: 'false',
  },
  {
    step: 'B3',
    mistake: 'counts an acknowledgment from an earlier term',
    from: "if (!this.isStill('leader', args.term)) return;",
    to: "if (this.role !== 'leader') return; progress = this.progress.get(peer);",
  },
  {
    step: 'C3',
    mistake: 'sends again after every success',
    from: 'args.prevLogIndex + args.entries.length);',
    to: '$& await this.replicate(peer, progress);',
  },
  { step: 'C3', mistake: 'saves a repeated vote', from: 'votedFor === this.votedFor', to: 'false' },
  {
    step: 'E1',
    mistake: 'counts pre-votes after a heartbeat',
    from: 'this.heardLeaderAt !== heardLeaderAt',
    to: 'false',
  },
  {
    step: 'E2',
    mistake: 'hands over on any reply',
    from: 'progress.matchIndex < lastIndex(this.log)',
    to: 'false',
  },
  {
    step: 'E2',
    mistake: 'lets an old timeout end a later transfer',
    from: 'if (this.transfer === transfer)',
    to: '',
  },
  {
    step: 'E3',
    mistake: 'ignores rejections during a read',
    from: "return this.isStill('leader', args.term)",
    to: '$& && reply.success',
  },
]);

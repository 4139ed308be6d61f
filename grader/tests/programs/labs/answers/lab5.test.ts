import { testAnswers } from './shared-tests.ts';

testAnswers('lab5', [
  {
    step: 'A1',
    killer: '5a-few-moves',
    mistake: 'assumes that a map with the right groups is balanced',
    from: 'const slots:',
    to: `const owners = new Set(shards);
      if (owners.size === groups.length && groups.every((id) => owners.has(id))) return shards;
      $&`,
  },
  {
    step: 'A3',
    killer: '5a-old-map',
    mistake: 'gives up after three unknown reads',
    from: "if (outcome.status === 'unknown') continue;",
    to: `this.failures = outcome.status === 'ok' ? 0 : this.failures + 1;
      if (this.failures === 3) return this.newest;
      $&`,
  },
  {
    step: 'B1',
    killer: '5b-static',
    mistake: 'omits empty shards from the snapshot',
    from: 'return this.holdings;',
    to: `const all = Object.entries(this.holdings);
      return Object.fromEntries(all.filter(([, held]) => held.state !== kv.empty));`,
  },
  {
    step: 'B1',
    killer: '5b-static',
    mistake: 'confirms an install before it commits',
    from: "this.submit({ step: 'install', ...args })",
    to: "(void $&, { status: 'ok' })",
  },
  {
    step: 'B2',
    killer: '5b-old-map',
    mistake: 'reads its first map without a deadline',
    from: 'const server = this',
    to: 'if (this.configs.newest.num === 0) await this.configs.read(); $&',
  },
  {
    step: 'B2',
    killer: '5b-old-map',
    mistake: 'keeps its map after a timeout',
    from: 'if (reply === undefined) this.refreshMap();',
    to: '',
  },
  {
    step: 'B2',
    killer: '5b-old-map',
    seed: 7,
    mistake: 'asks only the first server',
    from: 'place % servers.length',
    to: '0',
    needsSetup: true,
  },
  {
    step: 'B2',
    killer: '5b-old-map',
    seed: 9,
    mistake: "reads the groups' servers only once",
    from: 'owner ? groups[owner]',
    to: 'owner ? (this.groups ??= groups)[owner]',
  },
  {
    step: 'B3',
    killer: '5b-lost-reply',
    mistake: 'rejects a repeated freeze',
    from: 'num === held.num ? held.state : undefined',
    to: 'undefined',
  },
  {
    step: 'B3',
    killer: '5b-three-in-a-row',
    mistake: 'hands over an old frozen copy',
    from: 'num === held.num ? held.state : undefined',
    to: 'held.state',
  },
  {
    step: 'B3',
    killer: '5b-three-in-a-row',
    mistake: 'moves shards after losing a race',
    from: 'if (!(await this.configs.create(next))) continue;',
    to: `if (!(await this.configs.create(next))) {
        await Promise.all(movesOf(current, next).map((move) => this.moveShard(move)));
        continue;
      }`,
  },
  {
    step: 'B3',
    killer: '5b-one-group-is-down',
    mistake: 'lets its reads of the map overlap',
    from: 'if (this.isReadingMap) return;',
    to: '',
  },
  {
    step: 'B4',
    killer: '5b-names',
    mistake: "puts the server's ID into a client ID",
    from: 'this.id = group.id',
    to: 'this.id = env.id',
  },
  {
    question: '5.4',
    mistake: 'drops the data during the freeze',
    from: '{ ...held, num, isFrozen: true }',
    to: '{ state: null, num, isFrozen: true }',
  },
  {
    step: 'B5',
    killer: '5b-lost-reply',
    mistake: 'skips the ownership check for a retried get',
    from: 'const shard = shardOf(request.operation.key);',
    to: `$&
      const id = JSON.stringify(request);
      this.executed ??= new Set();
      if (request.session && request.operation.op === 'get' && this.executed.has(id))
        return { status: 'ok', answer: this.peek(request.operation.key) ?? null };
      if (isServing(this.holdings[shard])) this.executed.add(id);`,
  },
  {
    step: 'C1',
    killer: '5c-old-snapshot',
    mistake: 'prefers its old holdings to those in a snapshot',
    from: 'this.holdings = data as Holdings;',
    to: 'this.holdings = { ...data, ...this.holdings };',
  },
  {
    step: 'C1',
    killer: '5c-old-snapshot',
    mistake: 'treats a repeated freeze as stale',
    from: 'num === held.num && !held.isFrozen',
    to: 'num === held.num',
  },
  {
    step: 'C1',
    killer: '5c-old-snapshot',
    mistake: 'deletes for any number',
    from: 'held?.isFrozen && num === held.num',
    to: 'held?.isFrozen',
  },
  {
    step: 'C1',
    killer: '5c-old-snapshot',
    mistake: 'rejects a repeated install',
    from: "case 'install':",
    to: "$& if (held && num <= held.num) return { status: 'unknown' };",
  },
  {
    step: 'C1',
    killer: '5c-old-snapshot',
    mistake: 'installs an old state over a frozen one',
    from: 'held && num <= held.num',
    to: '$& && !(held.isFrozen && held.state)',
  },
  {
    step: 'C2',
    killer: '5c-switched-off',
    mistake: 'looks for the completion record only once',
    from: /while \(true\)( \{\s+for \(const server[^]*?)(await this.configs.hasMoved)/,
    to: 'for (let round = 0; ; round++)$1 round === 0 && $2',
  },
  {
    step: 'C2',
    killer: '5c-unknown-write',
    mistake: 'moves no shards if its change is already in the map',
    from: /await this.finishNewest\(\);\s+(const next = .*\n.*)/,
    to: '$1 await this.finishNewest();',
  },
  {
    step: 'D1',
    killer: '5d-transfers',
    mistake: 'lets a get ignore a lock',
    from: 'if (lock) return',
    to: "if (lock && request.operation.op !== 'get') return",
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'runs a committed transaction again',
    from: "if (earlier === 'abort') {",
    to: `if (earlier === 'commit') {
        await this.notifyAll(id, shards, true, deadline);
        continue;
      }
      $&`,
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'sends abort at the deadline',
    from: 'if (earlier === undefined) return',
    to: 'if (earlier === undefined) void this.notifyAll(id, shards, false, Infinity); $&',
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'ignores an earlier abort',
    from: "earlier === 'abort'",
    to: 'false',
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'takes unknown for success',
    from: "if (outcome.status === 'ok') return outcome.answer;",
    to: 'return outcome.answer ?? null;',
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'reuses IDs after a restart',
    from: 'env.random()',
    to: '0',
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'records the decision without a deadline',
    from: ', { within: deadline - this.env.now() }',
    to: '',
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'records decisions with the clerk that reads the map',
    from: 'this.record(this.decisions',
    to: 'this.record(this.configs.directory',
  },
  {
    step: 'D1',
    killer: '5d-crossed',
    seed: 2,
    mistake: "is blocked by its transaction's own lock",
    from: 'lock && lock.id !== id',
    to: 'lock',
  },
  {
    step: 'D3',
    killer: '5d-late-prepare',
    mistake: 'replies prepared to a late prepare, without a lock',
    from: "{ status: 'over' }",
    to: "{ status: 'prepared', answers: operations.map(({ key }) => kv.read(state.store, key)) }",
  },
  {
    step: 'D3',
    killer: '5d-late-prepare',
    mistake: 'remembers only the transactions that committed',
    from: 'Math.max(sequenceNum,',
    to: 'Math.max(commit ? sequenceNum : 0,',
  },
  {
    step: 'D1',
    killer: '5d-transfers',
    mistake: 'lets a repeated decision remove a different lock',
    from: 'state.locks.filter((lock) => lock.id !== id);',
    to: 'state.locks.toSpliced(state.locks.findIndex((lock) => lock.id === id), 1);',
  },
  {
    step: 'D1',
    killer: '5d-transfers',
    mistake: 'writes again for a repeated decision',
    from: /(const pending = )(.*) \?\? \[\];([^]*?return \{ state: \{ store, locks)/,
    to: '$1$2 ?? state.old?.[id] ?? [];$3, old: { ...state.old, [id]: pending }',
  },
  {
    step: 'D1',
    killer: '5d-crossed',
    seed: 2,
    mistake: 'answers a repeated prepare with its pending writes',
    from: 'operations.map(({ key }) => kv.read(state.store, key))',
    to: `operations.map(({ op, key, value }) =>
      op === 'cas' && findLock(state, key) ? value : kv.read(state.store, key))`,
  },
  {
    step: 'D1',
    killer: '5d-crossed',
    seed: 3,
    mistake: "drops a clerk's old lock when it prepares its next transaction",
    from: '[...state.locks.filter((lock) => lock.id !== id),',
    to: "[...state.locks.filter((lock) => lock.id.split('#')[0] !== id.split('#')[0]),",
  },
  {
    step: 'D2',
    killer: '5d-lost-decision',
    mistake: 'records commit after a failed cas',
    from: "commit ? 'commit' : 'abort', deadline",
    to: "'commit', deadline",
  },
  {
    step: 'D3',
    killer: '5d-late-prepare',
    rule: 'tx/all-or-nothing',
    mistake: 'records no decision after a failed cas',
    from: "await this.record(this.decisions, id, commit ? 'commit' : 'abort', deadline);",
    to: "commit ? await this.record(this.decisions, id, 'commit', deadline) : null;",
  },
  {
    step: 'D3',
    killer: '5d-late-prepare',
    mistake: "takes a rival's abort for its own after a failed cas",
    from: "if (earlier === 'abort') {",
    to: "if (earlier === 'abort' && commit) {",
  },
  {
    step: 'D3',
    killer: '5d-dead-client',
    mistake: 'ignores a decision that is older than the last one',
    from: 'const pending =',
    to: `if (parseId(id).sequenceNum <= (state.lastDecided[parseId(id).clerkId] ?? 0))
        return { state, reply: { status: 'ok' } };
      $&`,
  },
  {
    step: 'D3',
    killer: '5d-dead-client',
    seed: 2,
    mistake: "lets a clerk's old lock pass its next prepare",
    from: 'if (lock && lock.id !== id)',
    to: 'if (lock && parseId(lock.id).clerkId !== clerkId)',
  },
  {
    step: 'D4',
    killer: '5d-locks-move',
    mistake: 'applies a decision to its frozen copy',
    from: "if (entry?.transaction === 'decide')",
    to: `const held = this.holdings[entry?.shard];
      if (entry?.transaction === 'decide' && held?.isFrozen && held.state) {
        const { state, reply } = decide(held.state, entry);
        this.setHolding(entry.shard, { ...held, state });
        return reply;
      }
      $&`,
  },
  {
    question: '5.1',
    mistake: 'writes a configuration with a put',
    from: "op: 'cas', key, expected: null",
    to: "op: 'put', key",
  },
  {
    question: '5.2',
    mistake: 'checks for a freeze only on arrival',
    from: /(\(request\) =>)( this.submit.*)!held \|\| !isServing\(held\)/s,
    to: `$1 this.holdings[shardOf(request.operation.key)]?.isFrozen
      ? { status: 'wrong-group' } : $2 !held?.state`,
  },
  {
    question: '5.3',
    mistake: "leaves the group's ID out of a client ID",
    from: 'this.id = group.id',
    to: "this.id = ''",
  },
  {
    question: '5.5',
    mistake: 'installs for any number',
    from: 'held && num <= held.num',
    to: 'false',
  },
  {
    question: '5.6',
    mistake: 'finishes only its own migrations',
    from: /(await this.configs.read\(\);)\s+await this.finishNewest\(\);/g,
    to: '$1',
  },
]);

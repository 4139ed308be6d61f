import { testAnswers } from './shared-tests.ts';

testAnswers('lab2', [
  {
    step: 'A1',
    killer: '2a-first-job',
    mistake: 'drops empty values',
    from: 'lists[job',
    to: 'if (value) $&',
  },
  {
    step: 'B1',
    killer: '2b-parallel-maps',
    mistake: 'runs a map task three times',
    from: 'task.completedBy = worker',
    to: 'if (task.index !== 1 || (task.runs = (task.runs ?? 0) + 1) === 3) $&',
  },
  {
    step: 'B2',
    killer: '2b-late-barrier',
    mistake: 'divides the reduce tasks up front',
    from: /chooseTask\(\);([^]*)await Promise.all/,
    to: `mayReduce()
      ? this.reduces.find((task, i) => isWaiting(task) && this.ids[i % this.ids.length] === worker)
      : this.chooseTask(); $1 scheduler.ids = workers; await Promise.all`,
  },
  {
    step: 'B3',
    killer: '2b-any-job',
    mistake: 'deletes completed attempts',
    from: 'return attempt;',
    to: 'await attempt; attempts.delete(name); $&',
  },
  {
    step: 'C1',
    killer: '2c-crash-during-map',
    mistake: 'reassigns only map tasks',
    from: '< SILENCE',
    to: '$& || this.mayReduce()',
  },
  {
    step: 'C2',
    killer: '2c-quick-restart',
    mistake: 'relays missing output as empty',
    from: 'return text ?? null',
    to: "return text ?? '[]'",
  },
  {
    step: 'D1',
    killer: '2d-slow-map',
    mistake: 'waits for the slower copy',
    from: 'this.maps.every(isCompleted)',
    to: '$& && this.maps.every((task) => task.runners === 0)',
  },
  {
    step: 'D1',
    killer: '2d-slow-map',
    mistake: 'prefers backups to waiting tasks',
    from: 'tasks.find(isWaiting)',
    to: 'this.maps.find(needsBackup) ?? $&',
  },
  {
    step: 'D1',
    killer: '2d-lost-map-backup',
    mistake: 'gives a task one backup ever',
    from: /task.runners === 1([^]*)task.runners\+\+;/,
    to: 'task.runners === 1 && !task.hasBackup $1 task.hasBackup ||= task.runners++ > 0;',
  },
  {
    step: 'D2',
    killer: '2d-late-loser',
    seed: 11,
    mistake: 'reopens a task whose slow copy is still running',
    from: 'this.waitForResult(send)',
    to: `this.waitForResult(async () => {
      const reply = await send();
      if (reply?.completed === false) task.completedBy = null;
      return reply;
    })`,
  },
  {
    step: 'E1',
    killer: '2e-restart-in-maps',
    mistake: 'saves each completion one task late',
    from: /(task.completedBy = worker;)([^]*save\(\{ memory \}\);)/,
    to: '$2 $1',
  },
  {
    step: 'E1',
    killer: '2e-restart-in-maps',
    mistake: 'loses records at a second restart',
    from: /(completedBy: (journal.*),)([^]*map: this.maps.map).*/,
    to: '$1 old: $2, $3((task) => (task.old ? null : task.completedBy)),',
  },
  {
    question: '2.1',
    mistake: 'writes straight to the output file',
    from: /write\(temporary, lines\);\s+await files.rename.*/,
    to: 'write(outputName(partition), lines);',
  },
  {
    question: '2.2',
    mistake: 'reduces once every map task is assigned',
    from: 'this.maps.every(isCompleted)',
    to: '!this.maps.some(isWaiting)',
  },
  {
    question: '2.3',
    mistake: 'takes a long task for a dead worker',
    from: /(?<!let )lastReplyAt = this.env.now\(\);/,
    to: '',
  },
  {
    question: '2.4',
    mistake: 'reports lost output as empty',
    from: '[partition] ?? null',
    to: "[partition] ?? '[]'",
  },
  {
    question: '2.5',
    mistake: 'reuses a temporary name after a restart',
    from: 'env.random()',
    to: 'partition',
  },
  {
    question: '2.6',
    mistake: 'starts no backups',
    from: / \?\? .*needsBackup.*;/,
    to: ';',
  },
]);

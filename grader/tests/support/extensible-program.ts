/**
 * A Raft and a store that a model wrote without following the worked answers, with edits that
 * extend or break them. An extended store works only on the Raft that was extended with it.
 */
import fs from 'node:fs';
import path from 'node:path';
import { editSources } from '../../tools/edit-source.ts';

type Files = Readonly<Record<string, string>>;
type Edit = readonly ['lab3' | 'lab4', string | RegExp, string];

export const PROGRAM_EDITS = {
  // Extensions
  'a leader hint': [
    ['lab3', '  let deadline = 0;', '$&\n  let leader: NodeId | null = null;'],
    ['lab3', 'entries, leaderCommit }) => {', 'entries, leaderCommit, leaderId }) => {'],
    ['lab3', '    if (prev > last())', '    leader = leaderId;\n$&'],
    ['lab3', "isLeader: role === 'leader'", '$&, leader'],
    [
      'lab4',
      "{ status: 'not-leader' }",
      "{ status: 'not-leader', leaderHint: raft.status().leader }",
    ],
  ],
  "the snapshot's index": [
    ['lab3', "isLeader: role === 'leader'", '$&, snapshotIndex: base()'],
    ['lab4', 'index - trimmedAt >=', 'index - raft.status().snapshotIndex >='],
  ],
  'a step-down callback': [
    ['lab3', "    role = 'follower';\n    saveVote();", '$&\n    options?.onStepDown?.();'],
    ['lab4', 'service, {})', 'service, { onStepDown: giveUp })'],
    ['lab4', /^ {2}env.spawn\('poll'.*/m, ''],
  ],
  'a printed arrow': [
    ['lab3', "    role = 'leader';", "$&\n    console.log(env.id, '-->', role);"],
  ],
  // Bugs in Raft
  'slow catch-up': [['lab3', ', conflictIndex: last() + 1', '']],
  'ignored terms in replies': [['lab3', '    see(reply.term);\n', '']],
  'needless truncation': [
    [
      'lab3',
      '    commitTo(Math.min(leaderCommit',
      '    else if (prev + entries.length < last() && prev >= base())\n' +
        '      saveEntries(log.entries.slice(0, prev + entries.length - base()));\n$&',
    ],
  ],
  'a forgotten log': [['lab3', "env.disk.load('log') ?? { last", '{ last']],
  'no commits': [['lab3', 'if (termAt(stored) === term) commitTo(stored);', '']],
  'a syntax error in Raft': [['lab3', 'const TICK = 10;', 'const TICK = ;']],
  'an exception in Raft': [['lab3', /^const TICK/m, "throw new Error('Not ready.');\n$&"]],
  'an endless loop in Raft': [['lab3', "    role = 'candidate';", '$&\n    while (term >= 0);']],
  // Bugs in the store
  'no giving up': [['lab4', /^ {2}env.spawn\('poll'.*/m, '']],
  'a typo in apply': [['lab4', '{ ticket, body } = entry', '$&.command']],
  'an endless loop in apply': [
    ['lab4', '      const result = machine.apply', 'while (index > 0);\n$&'],
  ],
  'a lost snapshot': [['lab4', '      machine.restore(data);\n', '']],
} satisfies Record<string, readonly Edit[]>;

export type ProgramEdit = keyof typeof PROGRAM_EDITS;

function readLab(folderName: string): Files {
  const folder = path.join(import.meta.dirname, 'sample-programs/extensible', folderName);
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');
  return Object.fromEntries(
    fs.readdirSync(folder).map((name) => [path.basename(name, '.txt'), read(name)]),
  );
}

/** Returns the files of Labs 3 and 4 by name, after these edits. */
export function readExtensibleProgram(...edits: ProgramEdit[]): Record<Edit[0], Files> {
  const labs = { lab3: readLab('lab3-raft'), lab4: readLab('lab4-kv') };
  for (const [lab, from, to] of edits.flatMap((name): readonly Edit[] => PROGRAM_EDITS[name]))
    labs[lab] = editSources(labs[lab], from, to);
  return labs;
}

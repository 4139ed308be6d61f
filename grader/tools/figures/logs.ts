/** Figures for notes 11 to 15: Raft logs, drawn as rows of boxes. */
import {
  box,
  caption,
  horizontal,
  line,
  link,
  text,
  type Figure,
  type Figures,
  type Point,
  type Shapes,
} from './shapes.ts';

const TERM_TONES = ['teal', 'orange', 'blue', 'purple'];
/** Entries named after a color use that color instead of their term's. */
const NAMED_TONES: Readonly<Record<string, string>> = {
  black: 'ink thick',
  white: 'ink hollow',
  grey: 'dim',
  blue: 'blue',
};

/** @param entries space-separated entries, each ending with its term, as in `black/t1` */
const drawLog = ([x, y]: Point, entries: string, step: number): Shapes =>
  (entries.match(/\S+/g) ?? []).map((entry, index) =>
    box(
      [x + index * step, y - 14, step - 3, 28],
      entry,
      NAMED_TONES[entry.split('/')[0] ?? ''] ?? TERM_TONES[Number(entry.at(-1)) - 1] ?? 'dim',
    ),
  );

const drawIndexes = ([x, y]: Point, count: number, step: number): Shapes => [
  text([16, y], 'index', 'dim start'),
  Array.from({ length: count }, (_, at) =>
    text([x + at * step + (step - 3) / 2, y], `${at + 1}`, 'dim'),
  ),
];

const drawBracket = (
  left: number,
  right: number,
  y: number,
  words: string,
  tone: string,
): Shapes => [
  line(
    [
      [left, y - 6],
      [left, y],
      [right, y],
      [right, y - 6],
    ],
    tone,
  ),
  text([(left + right) / 2, y + 13], words, tone),
];

const CANDIDATES = [
  ['t1 t1 t3', 'yes: a later last term', 'green'],
  ['t1 t1 t2 t2', 'yes: same term, as long', 'green'],
  ['t1 t1 t2', 'no: same term, shorter', 'red'],
  ['t1 t1 t1 t1 t1', 'no: an earlier last term', 'red'],
] as const;

const upToDate: Figure = {
  title: 'Is the candidate’s log up-to-date enough?',
  description:
    'A voter’s log has four entries, and ends with term 2. A shorter log that ends with ' +
    'term 3 can get its vote, and so can an equal log. A shorter log that ends with term 2 ' +
    'cannot, and neither can a longer log that ends with term 1.',
  height: 292,
  shapes: [
    text([16, 66], 'voter', 'ink start bold'),
    drawLog([88, 66], 't1 t1 t2 t2', 32),
    horizontal(92, 16, 404, 'lane'),
    CANDIDATES.map(([entries, verdict, tone], index) => {
      const y = 118 + index * 38;
      return [
        text([16, y], 'candidate', 'ink start'),
        drawLog([88, y], entries, 32),
        text([256, y], verdict, `${tone} start`),
      ];
    }),
    caption(270, 'Compare the last terms first. Length only breaks a tie.'),
  ],
};

const raftLogs: Figure = {
  title: 'Three logs, and what is committed',
  description:
    'The leader of term 3 has seven entries, n2 has the first five, and n3 the first two. ' +
    'Entry 5 is on two of three servers, and is of term 3, so entries 1 to 5 are committed. ' +
    'Entries 6 and 7 are only appended.',
  height: 284,
  shapes: [
    drawIndexes([92, 58], 7, 45),
    text([16, 88], 'n1, leader', 'ink start bold'),
    drawLog([92, 88], 't1 t1 t2 t3 t3 t3 t3', 45),
    text([16, 126], 'n2', 'ink start bold'),
    drawLog([92, 126], 't1 t1 t2 t3 t3', 45),
    text([16, 164], 'n3', 'ink start bold'),
    drawLog([92, 164], 't1 t1', 45),
    text([322, 126], 'matchIndex 5', 'dim start'),
    text([187, 164], 'matchIndex 2', 'dim start'),
    drawBracket(92, 314, 196, 'committed: commitIndex is 5', 'green'),
    drawBracket(319, 404, 196, 'appended', 'dim'),
    caption(
      252,
      'Entry 5 is on a quorum, and of the leader’s term, 3.\n' +
        'So it is committed, and with it every entry before it.',
    ),
  ],
};

const logRepair: Figure = {
  title: 'The leader backs up until the logs match',
  description:
    'The leader’s log has the terms 1, 1, 4, 4, and the follower’s has 1, 1, 2, 2, 3. The ' +
    'consistency check fails at index 4 and at index 3, and succeeds at index 2. The ' +
    'follower truncates its entries 3 to 5, and appends the leader’s entries 3 and 4.',
  height: 314,
  shapes: [
    drawIndexes([96, 58], 5, 62),
    text([16, 88], 'leader', 'ink start bold'),
    drawLog([96, 88], 't1 t1 t4 t4', 62),
    text([16, 131], 'consistency\ncheck', 'dim start'),
    text([311, 131], '1st try:\nrefused', 'red'),
    text([249, 131], '2nd try:\nrefused', 'red'),
    text([187, 131], '3rd try:\nmatch', 'green bold'),
    text([16, 174], 'follower', 'ink start bold'),
    drawLog([96, 174], 't1 t1 t2 t2 t3', 62),
    drawBracket(96, 217, 200, 'kept', 'green'),
    drawBracket(222, 403, 200, 'in conflict: truncated', 'red'),
    text([16, 248], 'follower,\nafterwards', 'ink start bold'),
    drawLog([96, 248], 't1 t1 t4 t4', 62),
    caption(290, 'Logs with the same term at an index are equal up to there.'),
  ],
};

const SCENES = [
  { story: 'a   n1 leads term 1, and appends black.', leader: 0, logs: ['black/t1', '', ''] },
  {
    story: 'b   n3 leads term 2, and appends white.',
    leader: 2,
    logs: ['black/t1', '', 'white/t2'],
  },
  {
    story: 'c   n1 leads term 3. Black is on a quorum, but not safe.',
    leader: 0,
    logs: ['black/t1', 'black/t1', 'white/t2'],
  },
  {
    story: 'd   n3 wins term 4 (t2 beats t1), and overwrites black on n2.',
    leader: 2,
    logs: ['black/t1', 'white/t2 grey/t4', 'white/t2 grey/t4'],
    tone: 'red',
  },
  {
    story: 'e   Instead of d: n1 commits blue, and black with it.',
    leader: 0,
    logs: ['black/t1 blue/t3', 'black/t1 blue/t3', 'white/t2'],
    tone: 'green',
  },
];

const figure8: Figure = {
  title: 'Figure 8: on a quorum, but not committed',
  description:
    'The logs of three servers in five scenes. In a, n1 has black, of term 1. In b, n3 has ' +
    'white, of term 2. In c, n1 leads term 3 and copies black to n2. In d, n3 is elected, ' +
    'and overwrites black on n2. In e, instead of d, n1 also copies blue, of term 3, to n2, ' +
    'which commits both entries.',
  height: 456,
  shapes: [
    ['n1', 'n2', 'n3'].map((name, index) => text([78 + index * 132, 56], name, 'ink bold')),
    SCENES.map(({ story, leader, logs, tone = 'ink' }, row) => {
      const y = 82 + row * 70;
      return [
        text([16, y], story.slice(0, 1), `${tone} start bold`),
        text([32, y], story.slice(1).trim(), `${tone} start`),
        logs.map((entries, index) => [
          box(
            [15 + index * 132, y + 13, 126, 38],
            '',
            index === leader ? 'ink hollow thick' : 'lane hollow',
          ),
          drawLog([20 + index * 132, y + 32], entries, 59.5),
        ]),
      ];
    }),
    caption(436, 'A thick frame marks the leader.'),
  ],
};

const COMMANDS = ['x = 3', 'y = 1', 'x = 5', 'y = 2', 'x = 7', 'y = 9'];

const drawCommands = (y: number, first: number): Shapes =>
  COMMANDS.map((command, index) => {
    const [term, tone] = index < 3 ? [1, 'teal'] : [2, 'orange'];
    return index + 1 < first
      ? []
      : box([68 + index * 56.5, y, 53.5, 44], `${command}\nt${term}`, tone);
  });

const snapshot: Figure = {
  title: 'Log compaction: a snapshot replaces a prefix',
  description:
    'Before: a log of six entries that set x and y. After: a snapshot with the state x = 5, ' +
    'y = 2 replaces entries 1 to 4, and keeps lastIncludedIndex 4 and lastIncludedTerm 2. ' +
    'Entries 5 and 6 stay in the log.',
  height: 310,
  shapes: [
    drawIndexes([68, 58], 6, 56.5),
    text([16, 94], 'before', 'ink start bold'),
    drawCommands(72, 1),
    drawBracket(68, 291, 128, 'committed and applied', 'green'),
    link([180, 153], [180, 175], 0, 'green'),
    text([16, 212], 'after', 'ink start bold'),
    box(
      [68, 176, 223, 72],
      'snapshot: x = 5, y = 2\nlastIncludedIndex 4\nlastIncludedTerm 2',
      'green thick',
    ),
    drawCommands(190, 5),
    text([321, 178], '5', 'dim'),
    text([377, 178], '6', 'dim'),
    caption(
      280,
      'The snapshot keeps the index and term of entry 4,\n' +
        'because the consistency check of entry 5 needs them.',
    ),
  ],
};

export const LOG_FIGURES: Figures = {
  'up-to-date': upToDate,
  'raft-logs': raftLogs,
  'log-repair': logRepair,
  'figure-8': figure8,
  snapshot,
};

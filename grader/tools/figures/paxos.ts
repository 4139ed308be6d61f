/** Figures for note 28: Paxos and Multi-Paxos. */
import {
  box,
  caption,
  lane,
  message,
  text,
  type Figure,
  type Figures,
  type Shapes,
} from './shapes.ts';

const paxosPhases: Figure = {
  title: 'Paxos: one ballot',
  description:
    'The proposer n3 wants blue, and sends Prepare with ballot 13. An acceptor saves its ' +
    'promise, and reports that it has accepted red in ballot 11. With the promises of a quorum, ' +
    'n3 adopts red, and sends Accept with ballot 13 and red. When a quorum has accepted, red is ' +
    'chosen.',
  height: 388,
  shapes: [
    lane(96, 'proposer n3, wants blue', 58, 340),
    lane(292, 'an acceptor', 58, 340),
    text([16, 122], 'phase 1', 'blue start bold'),
    message(96, 292, 98, 'Prepare 13', 'blue'),
    box([300, 104, 106, 42], 'saves:\npromised 13', 'blue'),
    message(292, 96, 146, 'promise; accepted red in 11', 'blue'),
    box([16, 176, 220, 42], 'a quorum has promised:\nadopt red, the highest report', 'dim'),
    text([16, 272], 'phase 2', 'orange start bold'),
    message(96, 292, 248, 'Accept 13, red', 'orange'),
    box([300, 246, 106, 58], 'saves:\npromised 13,\nred in 13', 'orange'),
    message(292, 96, 296, 'accepted', 'orange'),
    box([16, 326, 220, 42], 'a quorum has accepted:\nred is chosen', 'green'),
  ],
};

/** `votes` has a word per acceptor: the accepted value, `+` for a promise only, `.` for neither. */
const BALLOTS = [
  { ballot: 11, votes: 'red + + . .', story: 'free to choose:\nred' },
  { ballot: 15, votes: '. . blue blue blue', story: 'free to choose:\nblue is chosen' },
  { ballot: 21, votes: 'blue + + . .', story: 'blue in 15\nbeats red in 11' },
  { ballot: 32, votes: '. blue blue blue .', story: 'blue in 15:\nchosen again' },
];

function drawVote(vote: string, x: number, y: number): Shapes {
  if (vote === '.') return [];
  if (vote === '+') return box([x, y - 14, 44, 28], '', 'dim hollow dashed');
  return box([x, y - 14, 44, 28], vote, vote);
}

const paxosBallots: Figure = {
  title: 'Once chosen, always proposed',
  description:
    'Four ballots on five acceptors. In ballot 11, only n1 accepts red. In ballot 15, n3, n4 ' +
    'and n5 accept blue, so blue is chosen. Ballot 21 hears of red from n1 and of blue from n3, ' +
    'and takes blue, which has the higher ballot. Ballot 32 hears of blue, too.',
  height: 334,
  shapes: [
    text([16, 58], 'ballot', 'dim start'),
    [1, 2, 3, 4, 5].map((n) => text([34 + n * 48, 58], `n${n}`, 'ink bold')),
    box([152, 118, 148, 40], '', 'green hollow thick'),
    BALLOTS.map(({ ballot, votes, story }, row) => {
      const y = 92 + row * 46;
      return [
        text([32, y], `${ballot}`, 'ink bold'),
        votes.split(' ').map((vote, i) => drawVote(vote, 60 + i * 48, y)),
        text([308, y], story, row === 1 ? 'green start' : 'ink start'),
      ];
    }),
    drawVote('+', 60, 274),
    text([110, 274], 'only promised', 'ink start'),
    drawVote('blue', 220, 274),
    text([270, 274], 'also accepted', 'ink start'),
    caption(312, 'Each later quorum includes one of n3, n4 and n5.'),
  ],
};

const duel: Figure = {
  title: 'Duelling proposers',
  description:
    'n1 and n3 take turns at the acceptor n2. Prepare 11 is followed by Prepare 13, so Accept ' +
    '11 is refused. Prepare 21 then makes n2 refuse Accept 13, and Prepare 33 makes it refuse ' +
    'Accept 21.',
  height: 372,
  shapes: [
    lane(40, 'n1', 58, 326),
    lane(210, 'n2, and its promise', 58, 326),
    lane(380, 'n3', 58, 326),
    (
      [
        [40, 'Prepare 11', '11'],
        [380, 'Prepare 13', '13'],
        [40, 'Accept 11: refused', ''],
        [40, 'Prepare 21', '21'],
        [380, 'Accept 13: refused', ''],
        [380, 'Prepare 33', '33'],
        [40, 'Accept 21: refused', ''],
      ] as const
    ).map(([from, words, promise], row) => {
      const y = 94 + row * 35;
      if (promise === '') return message(from, 210, y, words, 'red');
      return [
        message(from, from < 210 ? 193 : 227, y, words, 'blue'),
        box([194, y, 32, 24], promise, 'blue'),
      ];
    }),
    caption(350, 'All servers are up and busy, but no value is chosen.'),
  ],
};

const SLOT_TONES: Readonly<Record<string, string>> = { 11: 'teal', 12: 'orange', 23: 'purple' };

/** @param votes space-separated votes such as `a/11`, with `.` for an empty slot */
const drawSlots = (y: number, name: string, votes: string): Shapes => [
  text([16, y], name, 'ink start bold'),
  votes.split(' ').map((vote, i) => {
    const area = [106 + i * 75, y - 14, 71, 28] as const;
    const tone = SLOT_TONES[vote.slice(-2)];
    return tone ? box(area, vote, tone) : box(area, '', 'dim hollow dashed');
  }),
];

const paxosSlots: Figure = {
  title: 'Multi-Paxos: a new leader fills the log',
  description:
    'The votes of n2 and n3 in slots 2 to 5. In slot 2, both have a. In slot 3, n2 has c of ' +
    'ballot 12, and n3 has b of ballot 11. Slot 4 is empty, and in slot 5 only n2 has d. The ' +
    'new leader proposes a, c, a no-op and d, all in its own ballot, 23.',
  height: 290,
  shapes: [
    text([16, 58], 'slot', 'dim start'),
    [2, 3, 4, 5].map((slot, i) => text([141 + i * 75, 58], `${slot}`, 'dim')),
    drawSlots(88, 'n2 reports', 'a/11 c/12 . d/12'),
    drawSlots(126, 'n3 reports', 'a/11 b/11 . .'),
    ['the only\ncommand', 'the higher\nballot', 'a gap', 'perhaps\nchosen'].map((reason, i) =>
      text([141 + i * 75, 167], reason, 'dim'),
    ),
    drawSlots(208, 'n3 proposes', 'a/23 c/23 no-op/23 d/23'),
    caption(
      258,
      'c/12 is the command c, accepted in ballot 12.\nNew commands get the slots from 6 on.',
    ),
  ],
};

export const PAXOS_FIGURES: Figures = {
  'paxos-phases': paxosPhases,
  'paxos-ballots': paxosBallots,
  duel,
  'paxos-slots': paxosSlots,
};

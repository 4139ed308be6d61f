/** Figures for notes 03 to 06: calls, messages and clocks. */
import {
  box,
  caption,
  cross,
  dot,
  horizontal,
  lane,
  link,
  lostMessage,
  message,
  text,
  vertical,
  type Figure,
  type Figures,
  type Shapes,
  type Tone,
} from './shapes.ts';

function drawFate(
  left: number,
  name: string,
  effect: string,
  events: (client: number, server: number) => Shapes,
): Shapes {
  const [client, server] = [left + 22, left + 98];
  return [
    text([left + 60, 66], name, 'red bold'),
    lane(client, 'client', 104, 216),
    lane(server, 'server', 104, 216),
    events(client, server),
    text([left + 60, 240], effect),
  ];
}

const requestFates: Figure = {
  title: 'Three fates of a request, one silence',
  description:
    'Three calls without a reply. In the first, the request is lost, and nothing is ' +
    'executed. In the second, the server crashes, before or after it executes the call. In ' +
    'the third, the call is executed, and the reply is lost. The client sees the same ' +
    'silence each time.',
  height: 316,
  shapes: [
    drawFate(14, 'The request\nis lost', 'not executed', (client, server) =>
      lostMessage(client, server, 142, 'request'),
    ),
    drawFate(150, 'The server\ncrashes', 'perhaps executed', (client, server) => [
      message(client, server, 142, 'request', 'blue'),
      cross([server, 174]),
    ]),
    drawFate(286, 'The reply\nis lost', 'executed', (client, server) => [
      message(client, server, 142, 'request', 'blue'),
      dot([server, 171], 'green'),
      lostMessage(server, client, 190, 'reply'),
    ]),
    [142, 278].map((x) => vertical(x, 52, 250, 'lane dashed')),
    box([16, 266, 388, 34], 'The client sees the same each time: no reply.', 'dim plain'),
  ],
};

const drawRetries = (
  top: number,
  name: string,
  tone: Tone,
  clients: readonly number[][],
): Shapes => [
  text([16, top], name, `${tone} start bold`),
  clients.map((times, index) => {
    const y = top + 22 + index * 17;
    return [
      text([26, y], `c${index + 1}`, 'dim'),
      horizontal(y, 48, 404, 'lane'),
      times.map((time) => dot([48 + time * 22, y], tone)),
    ];
  }),
];

const EVERY_STEP = Array.from({ length: 17 }, (_, time) => time);
const DOUBLING = [0, 1, 3, 7, 15];

const backoff: Figure = {
  title: 'When three clients retry',
  description:
    'The requests of three clients on a time line. With a fixed pause, they never let up. ' +
    'With exponential backoff, each pause is twice as long as the last, but the clients ' +
    'still retry at the same moments. With jitter, their retries spread out.',
  height: 338,
  shapes: [
    drawRetries(58, 'A fixed pause: the load never falls', 'red', [
      EVERY_STEP,
      EVERY_STEP,
      EVERY_STEP,
    ]),
    drawRetries(144, 'Exponential backoff: fewer, but all together', 'orange', [
      DOUBLING,
      DOUBLING,
      DOUBLING,
    ]),
    drawRetries(230, 'Backoff with jitter: fewer, and spread out', 'green', [
      [0, 0.6, 2.1, 7.4, 13.2],
      [0, 1.4, 4.1, 8.9, 15.8],
      [0, 1, 3.1, 5.6, 11.1],
    ]),
    text([48, 316], 'each dot is a request', 'dim start'),
    text([346, 316], 'time', 'dim end'),
    link([354, 316], [404, 316], 0, 'dim'),
  ],
};

const duplicateRequest: Figure = {
  title: 'Two requests, one execution',
  description:
    'A client sends a deposit with the id 7. The server executes it and keeps the answer, ' +
    'but the reply is lost. The client retries with the same id. The server finds the id in ' +
    'its table, and sends the kept answer without executing the deposit again.',
  height: 312,
  shapes: [
    lane(84, 'client', 58, 296),
    lane(250, 'server', 58, 296),
    message(84, 250, 98, 'id 7: deposit 10', 'blue'),
    box([260, 100, 144, 60], '7 is new: execute,\nand keep the answer\n7 → balance 110', 'green'),
    lostMessage(250, 84, 158, 'id 7: balance 110'),
    text([74, 196], 'timeout:\nretry', 'dim end'),
    message(84, 250, 208, 'id 7: deposit 10', 'blue'),
    box([260, 210, 144, 60], '7 is in the table:\ndo not execute,\nsend the kept answer', 'orange'),
    message(250, 84, 268, 'id 7: balance 110', 'green'),
  ],
};

const drawGenerals = (g1: number, g2: number, isLost: boolean): Shapes => [
  lane(g1, 'g1', 58, 214),
  lane(g2, 'g2', 58, 214),
  message(g1, g2, 96, '1: attack at dawn', 'blue'),
  message(g2, g1, 138, '2: I have 1', 'blue'),
  isLost ? lostMessage(g1, g2, 180, '3: I have 2') : message(g1, g2, 180, '3: I have 2', 'blue'),
  box([g1 - 32, 214, 64, 28], 'attacks', 'green'),
  box([g2 - 32, 214, 64, 28], isLost ? 'stays' : 'attacks', isLost ? 'red' : 'green'),
];

const twoGenerals: Figure = {
  title: 'Two nights that g1 cannot tell apart',
  description:
    'Two runs. In the first, messages 1, 2 and 3 arrive, and both generals attack. In the ' +
    'second, message 3 is lost, so g2 stays. g1 has received exactly the same in both runs, ' +
    'so it attacks alone.',
  height: 302,
  shapes: [
    drawGenerals(46, 168, false),
    vertical(210, 50, 246, 'lane dashed'),
    drawGenerals(252, 374, true),
    caption(
      272,
      'g1 receives the same in both nights, so it does the same.\n' +
        'The sender of the last message never learns its fate.',
    ),
  ],
};

/** The events of the `stamped-by-lamport` play, with their Lamport and vector timestamps. */
const DOOR_EVENTS = [
  { x: 104, y: 96, lamport: '1', vector: '1, 0, 0', name: 'writes\ngrey' },
  { x: 104, y: 146, lamport: '2', vector: '2, 0, 0', name: 'writes\nblack', tone: 'green' },
  { x: 104, y: 200, lamport: '3', vector: '3, 0, 0', name: 'tells c2' },
  { x: 210, y: 226, lamport: '4', vector: '3, 1, 0', name: '' },
  { x: 210, y: 276, lamport: '5', vector: '3, 2, 0', name: 'writes\nwhite', tone: 'blue' },
  { x: 310, y: 122, lamport: '2', vector: '1, 0, 1', name: 'receives\ngrey', tone: 'orange' },
  { x: 310, y: 172, lamport: '3', vector: '2, 0, 2', name: 'receives\nblack' },
  { x: 310, y: 302, lamport: '6', vector: '3, 2, 3', name: 'receives\nwhite' },
];
const DOOR_MESSAGES = [
  [104, 96, 310, 122],
  [104, 146, 310, 172],
  [104, 200, 210, 226],
  [210, 276, 310, 302],
] as const;

function drawDoor(clock: 'lamport' | 'vector'): Shapes {
  const half = clock === 'lamport' ? 14 : 27;
  return [
    lane(104, 'c1', 58, 324),
    lane(210, 'c2', 58, 324),
    lane(310, 'store', 58, 324),
    DOOR_MESSAGES.map(([from, sent, to, arrived]) =>
      link([from + half, sent], [to - half - 1, arrived], 0),
    ),
    DOOR_EVENTS.map(({ x, y, name, tone = 'dim', ...stamps }) => [
      box([x - half, y - 12, 2 * half, 24], stamps[clock], clock === 'vector' ? tone : 'blue'),
      x === 310
        ? text([x + half + 7, y], name, 'dim start')
        : text([x - half - 7, y], name, 'dim end'),
    ]),
  ];
}

const lamportClocks: Figure = {
  title: 'Lamport clocks',
  description:
    'c1 writes grey with stamp 1, writes black with stamp 2, and tells c2 with stamp 3. c2 ' +
    'receives that at 4, and writes white with stamp 5. The store receives the three writes ' +
    'at 2, 3 and 6. Stamps grow along every line and every arrow.',
  height: 380,
  shapes: [
    drawDoor('lamport'),
    caption(
      352,
      'Stamps grow down every line and along every arrow.\n' +
        'c2 receives 3, and goes on from max(0, 3) + 1 = 4.',
    ),
  ],
};

const vectorClocks: Figure = {
  title: 'Vector clocks: counters of c1, c2, store',
  description:
    'The same events with vector stamps. Black has 2, 0, 0 and white has 3, 2, 0: no ' +
    'counter of black is greater, so black happened before white. The store receives grey ' +
    'at 1, 0, 1. That stamp and the stamp of white each have a greater counter, so the two ' +
    'events are concurrent.',
  height: 414,
  shapes: [
    drawDoor('vector'),
    (
      [
        [338, '2, 0, 0', 'green', 'happened before', 'no counter is greater'],
        [374, '1, 0, 1', 'orange', 'is concurrent with', 'each has a greater one'],
      ] as const
    ).map(([y, stamp, tone, relation, reason]) => [
      box([16, y, 54, 24], stamp, tone),
      text([131, y + 12], relation),
      box([192, y, 54, 24], '3, 2, 0', 'blue'),
      text([256, y + 12], reason, 'dim start'),
    ]),
  ],
};

export const CALL_FIGURES: Figures = {
  'lamport-clocks': lamportClocks,
  'vector-clocks': vectorClocks,
  'request-fates': requestFates,
  backoff,
  'duplicate-request': duplicateRequest,
  'two-generals': twoGenerals,
};

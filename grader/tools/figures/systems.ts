/** The figures that open the assignments: a lab's nodes and messages, and who writes each box. */
import { drawLab4Layers, drawLab5Layers } from './layers.ts';
import {
  arrow,
  box,
  caption,
  frame,
  link,
  MIDDLE,
  text,
  type Figure,
  type Figures,
  type Look,
  type Point,
  type Shapes,
} from './shapes.ts';

// The outlines differ too, so that readers don't have to tell the colors apart.
const YOURS = 'blue thick';
const GIVEN = 'dim dashed';
const EARLIER = 'orange';
const MEANINGS = { [YOURS]: 'you write', [GIVEN]: 'given', [EARLIER]: 'from earlier labs' };

const drawLegend = (y: number, looks: readonly (keyof typeof MEANINGS)[]): Shapes =>
  looks.map((look, index) => [
    box([16 + index * 116, y - 8, 24, 16], '', look),
    text([48 + index * 116, y], MEANINGS[look], 'ink start'),
  ]);

function linkBothWays(from: Point, to: Point, look: Look = 'ink'): Shapes {
  const middle: Point = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2];
  return [link(middle, from, 0, look), link(middle, to, 0, look)];
}

const lab1: Figure = {
  title: 'Lab 1: an RPC client and server',
  description:
    'A given application calls your client, which sends requests to your server over an ' +
    'unreliable network. The server runs a method of the given bank, and replies. You also ' +
    "write the bank's payments. The server has a disk, and the client uses its own in part D.",
  height: 364,
  shapes: [
    frame([16, 46, 144, 224], 'each client node'),
    box([26, 76, 124, 32], 'application', GIVEN),
    link([60, 108], [60, 150], 0),
    text([53, 130], 'call', 'ink end'),
    link([86, 152], [86, 109], 0),
    text([93, 130], 'outcome', 'ink start'),
    box([26, 152, 124, 46], 'client', YOURS),
    linkBothWays([88, 200], [88, 229]),
    box([26, 230, 124, 30], 'disk (part D)', GIVEN),
    frame([248, 46, 156, 224], 'server node'),
    box([258, 76, 56, 32], 'bank', GIVEN),
    box([318, 76, 76, 32], 'payments', YOURS),
    linkBothWays([286, 109], [286, 150]),
    text([295, 130], 'runs a method', 'ink start'),
    box([258, 152, 136, 46], 'server', YOURS),
    linkBothWays([326, 200], [326, 229]),
    box([258, 230, 136, 30], 'disk', GIVEN),
    link([151, 165], [256, 165], 0),
    text([204, 153], 'request'),
    link([257, 185], [152, 185], 0),
    text([204, 197], 'reply'),
    caption(
      300,
      'The network loses, duplicates, delays and reorders\nmessages, and either node can crash.',
    ),
    drawLegend(340, [YOURS, GIVEN]),
  ],
};

const drawWorker = (x: number): Shapes => [
  frame([x, 136, 160, 130], 'node'),
  box([x + 10, 164, 140, 44], 'worker: keeps map\noutput in memory', YOURS),
  box([x + 10, 214, 140, 42], 'application: map and\nreduce functions', GIVEN),
  linkBothWays([x + 80, 267], [x + 80, 315]),
];

const lab2: Figure = {
  title: 'Lab 2: a coordinator and its workers',
  description:
    'Your coordinator sends Map and Reduce requests to your workers, which run the functions ' +
    'of a given application. Workers keep map output in memory, and fetch it from each other. ' +
    'They read the input from a given shared file system, and write the output to it.',
  height: 398,
  shapes: [
    frame([76, 46, 268, 52], 'node'),
    box([126, 56, 168, 32], 'coordinator: assigns tasks', YOURS),
    drawWorker(16),
    drawWorker(244),
    link([150, 89], [100, 162], 0),
    text([120, 117], 'Map, Reduce', 'ink end'),
    link([270, 89], [320, 162], 0),
    text([300, 117], 'Map, Reduce', 'ink start'),
    linkBothWays([168, 186], [252, 186]),
    text([MIDDLE, 174], 'Fetch'),
    text([MIDDLE, 291], 'workers read input files\nand write output files'),
    box([16, 316, 388, 32], 'shared file system', GIVEN),
    drawLegend(374, [YOURS, GIVEN]),
  ],
};

const drawRaftServer = (x: number, role: string): Shapes => [
  frame([x, 46, 136, 252], role),
  box([x + 10, 76, 116, 32], 'service', GIVEN),
  link([x + 84, 152], [x + 84, 109], 0),
  text([x + 91, 130], 'apply', 'ink start'),
  box([x + 10, 152, 116, 62], 'Raft', YOURS),
  linkBothWays([x + 68, 216], [x + 68, 245]),
  box([x + 10, 246, 116, 42], 'disk: term, vote,\nlog, snapshot', GIVEN),
];

const lab3: Figure = {
  title: 'Lab 3: Raft on every server',
  description:
    'Every server runs a given service on top of your Raft, which saves its state to disk. ' +
    'A candidate sends RequestVote, and a leader sends AppendEntries and InstallSnapshot. ' +
    "The leader's service proposes commands, and every Raft applies the committed ones.",
  height: 392,
  shapes: [
    drawRaftServer(16, 'leader or candidate'),
    drawRaftServer(268, 'each follower'),
    link([82, 108], [82, 150], 0),
    text([76, 130], 'propose', 'ink end'),
    link([143, 172], [276, 172], 0),
    text([MIDDLE, 142], 'RequestVote\nAppendEntries\nInstallSnapshot'),
    link([277, 194], [144, 194], 0),
    text([MIDDLE, 206], 'replies'),
    caption(
      328,
      'Every server runs the same code, and applies\nthe same commands in the same order.',
    ),
    drawLegend(368, [YOURS, GIVEN]),
  ],
};

const lab4: Figure = {
  title: 'Lab 4: a key-value store on Raft',
  description:
    'A given program calls your clerk, which sends a request to your server on the leader. ' +
    'Your replica proposes it to Raft, from Lab 3. Once it is committed, every replica applies ' +
    'it to your store and sessions, and the leader answers the clerk.',
  height: 408,
  shapes: [
    drawLab4Layers({ program: GIVEN, service: YOURS, state: YOURS }),
    drawLegend(384, [YOURS, GIVEN, EARLIER]),
  ],
};

const lab5: Figure = {
  title: 'Lab 5: shards on several groups',
  description:
    'Your clerk reads the shard map from the directory, and routes each request to one of your ' +
    'groups. Your controller writes the next map, and tells the groups to freeze, install and ' +
    'delete shards. The directory, the inner clerks, the replicas and Raft are from Labs 3 and 4.',
  height: 502,
  shapes: [
    drawLab5Layers({
      route: YOURS,
      controller: YOURS,
      group: YOURS,
      directory: EARLIER,
      lab4: EARLIER,
    }),
    caption(446, 'A group with one server uses a given log instead of Raft.'),
    drawLegend(478, [YOURS, EARLIER]),
  ],
};

/** Three equal nodes that all serve clients, and exchange messages that the student designs. */
const drawPeers = (program: string, calls: string): Shapes => [
  box([16, 46, 388, 30], 'clients', GIVEN),
  [16, 156, 296].map((x, index) => [
    frame([x, 138, 108, 148], `n${index + 1}`),
    linkBothWays([x + 44, 77], [x + 44, 164]),
    text([x + 52, 107], calls, 'ink start'),
    box([x + 10, 166, 88, 60], program, YOURS),
    linkBothWays([x + 54, 228], [x + 54, 251]),
    box([x + 32, 252, 44, 26], 'disk', GIVEN),
  ]),
  linkBothWays([116, 196], [164, 196], 'blue'),
  linkBothWays([256, 196], [304, 196], 'blue'),
  [36, 384].map((x) =>
    arrow(
      [
        [MIDDLE, 300],
        [x, 300],
        [x, 228],
      ],
      'blue',
    ),
  ),
  text([MIDDLE, 314], 'messages that you design', 'blue'),
];

const lab6: Figure = {
  title: 'Lab 6: replicas that gossip',
  description:
    'Given clients read and write at any of your replicas, each of which has a disk. A replica ' +
    'answers at once from its own copy, and spreads writes with messages that you design.',
  height: 412,
  shapes: [
    drawPeers('replica:\nmerge and\ngossip', 'read,\nwrite'),
    caption(
      348,
      'A replica answers at once, from its own copy.\nWrites reach the other replicas later.',
    ),
    drawLegend(388, [YOURS, GIVEN]),
  ],
};

const lab7: Figure = {
  title: 'Lab 7: servers that run your protocol',
  description:
    'Given clients call any server. Each server has a disk, and runs your register, consensus ' +
    'service or store. The servers act as a single copy, using messages that you design.',
  height: 412,
  shapes: [
    drawPeers('register,\nconsensus\nor store', 'get, put,\npropose,\ncas'),
    caption(
      348,
      'Three to five servers act as a single copy of the data,\n' +
        'despite the faults that you claim to tolerate.',
    ),
    drawLegend(388, [YOURS, GIVEN]),
  ],
};

export const SYSTEM_FIGURES: Figures = {
  'lab1-system': lab1,
  'lab2-system': lab2,
  'lab3-system': lab3,
  'lab4-system': lab4,
  'lab5-system': lab5,
  'lab6-system': lab6,
  'lab7-system': lab7,
};

/** The architecture of Labs 4 and 5, for notes 18 and 19 and for the two assignments. */
import {
  box,
  caption,
  frame,
  link,
  text,
  type Figure,
  type Figures,
  type Look,
  type Shapes,
} from './shapes.ts';

type Lab4Looks = Readonly<Record<'program' | 'service' | 'state', Look>>;
type Lab5Looks = Readonly<Record<'route' | 'controller' | 'group' | 'directory' | 'lab4', Look>>;

export const drawLab4Layers = (looks: Lab4Looks): Shapes => [
  frame([16, 46, 388, 52], 'client'),
  box([310, 56, 84, 32], 'program', looks.program),
  link([310, 72], [223, 72], 0),
  text([268, 61], '1. call'),
  box([102, 56, 120, 32], 'clerk', looks.service),
  frame([16, 136, 254, 222], 'leader'),
  link([132, 88], [132, 163], 0),
  text([124, 117], '2. request', 'ink end'),
  link([192, 164], [192, 89], 0),
  text([200, 117], '5. answer', 'ink start'),
  box([28, 164, 230, 32], 'server', looks.service),
  link([92, 196], [92, 223], 0),
  link([122, 224], [122, 197], 0),
  box([28, 224, 118, 42], 'replica', looks.service),
  link([146, 245], [177, 245], 0),
  box([178, 224, 80, 42], 'store and\nsessions', looks.state),
  link([102, 266], [102, 311], 0),
  text([96, 289], '3. propose', 'ink end'),
  link([126, 312], [126, 267], 0),
  text([134, 289], '4. commit, apply', 'ink start'),
  box([28, 312, 230, 34], 'Raft (Lab 3): the log', 'orange'),
  frame([294, 136, 110, 222], 'each follower'),
  box([306, 164, 86, 42], 'store and\nsessions', looks.state),
  link([349, 234], [349, 207], 0),
  box([306, 234, 86, 32], 'replica', looks.service),
  link([326, 312], [326, 267], 0),
  text([334, 289], '4. apply', 'ink start'),
  box([306, 312, 86, 34], 'Raft', 'orange'),
  link([258, 329], [305, 329], 0, 'orange thick'),
];

const lab4Layers: Figure = {
  title: 'The layers of Lab 4, and the path of a request',
  description:
    'A program calls its clerk, which sends a request to the server of the leader. The ' +
    'replica below the server proposes it to Raft. Raft copies it to the followers and ' +
    'commits it. On every node, the replica applies it to the store and the sessions. The ' +
    'leader sends the answer to the clerk.',
  height: 408,
  shapes: [
    drawLab4Layers({ program: 'dim', service: 'blue', state: 'green' }),
    caption(384, 'The same commands in the same order give the same store.'),
  ],
};

const drawGroup = (x: number, name: string, shards: string, looks: Lab5Looks): Shapes => [
  box([x, 304, 176, 44], `group ${name}: a store for\neach of shards ${shards}`, looks.group),
  box([x, 352, 176, 28], 'replica (Lab 4)', looks.lab4),
  box([x, 384, 176, 28], 'Raft (Lab 3): its own log', 'orange'),
];

export const drawLab5Layers = (looks: Lab5Looks): Shapes => [
  frame([16, 46, 204, 102], 'clerk'),
  box([26, 74, 184, 30], 'a Lab 4 clerk for each shard', looks.lab4),
  box([26, 108, 184, 30], 'route', looks.route),
  box([260, 108, 144, 30], 'controller', looks.controller),
  link([150, 138], [150, 197], 0, 'blue'),
  text([143, 173], 'reads\nthe map', 'blue end'),
  link([280, 138], [280, 197], 0, 'purple'),
  text([273, 173], 'writes the\nnext map', 'purple end'),
  box([126, 198, 178, 60], 'directory: a Lab 4 store\nconfig/1, config/2, …', looks.directory),
  link([40, 138], [40, 275], 0, 'blue'),
  text([47, 228], 'get, put,\nappend,\ncas', 'blue start'),
  link([384, 138], [384, 275], 0, 'purple'),
  text([377, 228], 'freeze,\ninstall,\ndelete', 'purple end'),
  frame([16, 276, 388, 148], 'groups, each of one or three servers'),
  drawGroup(28, 'g1', '0 to 3', looks),
  drawGroup(216, 'g2', '4 to 7', looks),
];

const lab5Layers: Figure = {
  title: 'The layers of Lab 5',
  description:
    'The directory, a store of Lab 4, holds the configurations. A clerk reads them, and ' +
    'routes each request to the group that owns the shard. A controller writes the next ' +
    'configuration, and tells the groups to freeze, install and delete shards. Each group ' +
    'has its own stores, replica and Raft log.',
  height: 440,
  shapes: drawLab5Layers({
    route: 'blue',
    controller: 'purple',
    group: 'green',
    directory: 'dim',
    lab4: 'blue',
  }),
};

export const LAYER_FIGURES: Figures = { 'lab4-layers': lab4Layers, 'lab5-layers': lab5Layers };

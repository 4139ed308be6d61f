/** Figures for note 29: primary-backup, fencing and chain replication. */
import {
  box,
  caption,
  horizontal,
  lane,
  link,
  message,
  text,
  type Figure,
  type Figures,
  type Shapes,
} from './shapes.ts';

const ROLE_LOOKS: Readonly<Record<string, string>> = {
  primary: 'orange thick',
  backup: 'blue',
  spare: 'dim hollow',
  dead: 'red hollow dashed',
};

const drawView = (y: number, name: string, roles: string): Shapes => [
  text([16, y], name, 'ink start bold'),
  roles
    .split(' ')
    .map((role, i) => box([78 + i * 84, y - 15, 72, 30], role, ROLE_LOOKS[role] ?? 'dim')),
];

const views: Figure = {
  title: 'Views: only a backup becomes primary',
  description:
    'In view 1, A is the primary and B the backup. A dies. In view 2, B is the primary, and ' +
    'transfers its state to the new backup, C. Then B dies. In view 3, C is the primary, and ' +
    'transfers its state to D.',
  height: 324,
  shapes: [
    [1, 2, 3, 4].map((n) => text([30 + n * 84, 58], 'ABCD'.charAt(n - 1), 'ink bold')),
    drawView(90, 'view 1', 'primary backup spare spare'),
    drawView(156, 'view 2', 'dead primary backup spare'),
    drawView(222, 'view 3', 'dead dead primary backup'),
    [0, 1].map((i) => {
      const [x, y] = [198 + i * 84, 105 + i * 66];
      return [
        link([x, y], [x, y + 36], 2, 'orange'),
        link([x + 16, y + 76], [x + 68, y + 76], 0, 'purple'),
        text([x + 42, y + 88], 'state', 'purple'),
      ];
    }),
    caption(
      294,
      'The next view must wait until the state has arrived.\n' +
        'Otherwise its primary would have nothing.',
    ),
  ],
};

const splitBrain: Figure = {
  title: 'The backup stops an old primary',
  description:
    'The view service announces view 2 to n2, but cannot reach n1. n1 still acts as the primary ' +
    'of view 1, and forwards a get to n2. n2 refuses, because it is in view 2, so n1 does not ' +
    'answer the client.',
  height: 322,
  shapes: [
    lane(72, 'n1', 58, 270),
    lane(230, 'n2', 58, 270),
    lane(360, 'view service', 58, 270),
    box([16, 78, 112, 26], 'primary, view 1', 'orange'),
    box([174, 78, 112, 26], 'backup, view 1', 'blue'),
    message(360, 230, 128, 'view 2', 'purple'),
    box([174, 148, 112, 26], 'primary, view 2', 'orange'),
    box([16, 140, 112, 42], 'hears nothing,\nand gets a call', 'dim'),
    message(72, 230, 206, 'Forward get, view 1', 'orange'),
    message(230, 72, 244, 'refused: view 2', 'red'),
    caption(
      294,
      'Two servers believe that they are the primary,\nbut only one of them can finish a call.',
    ),
  ],
};

const fencing: Figure = {
  title: 'A fencing token outlasts a lease',
  description:
    'n1 gets the lock with token 1, and is paused. Its lease ends, and n2 gets the lock with ' +
    'token 2, and writes to the storage. n1 goes on, and writes with token 1. The storage has ' +
    'seen token 2, and refuses.',
  height: 330,
  shapes: [
    lane(48, 'n1', 58, 284),
    lane(152, 'lock service', 58, 284),
    lane(256, 'n2', 58, 284),
    lane(364, 'storage', 58, 284),
    message(152, 48, 96, 'token 1', 'blue'),
    box([16, 118, 64, 112], 'paused', 'dim'),
    box([108, 124, 88, 26], 'lease ends', 'dim'),
    message(152, 256, 176, 'token 2', 'orange'),
    message(256, 364, 200, 'write, token 2', 'orange'),
    box([324, 218, 80, 26], 'highest: 2', 'orange'),
    message(48, 364, 250, 'write, token 1', 'blue'),
    box([324, 270, 80, 26], 'refused', 'red'),
    caption(312, 'The storage compares two numbers, and needs no clock.'),
  ],
};

const LINKS = [
  { name: 'head', writes: 4 },
  { name: 'middle', writes: 3 },
  { name: 'tail', writes: 2 },
];

const chain: Figure = {
  title: 'Chain replication',
  description:
    'Writes enter at the head, and pass through the middle to the tail. The head has writes 1 ' +
    'to 4, the middle 1 to 3, and the tail 1 and 2. Reads go to the tail, so they find only ' +
    'writes that every server has.',
  height: 274,
  shapes: [
    LINKS.map(({ name, writes }, place) => {
      const x = 16 + place * 140;
      return [
        box([x, 110, 108, 40], name, 'ink'),
        place > 0 ? link([x - 32, 130], [x, 130], 1, 'orange') : [],
        Array.from({ length: writes }, (_, i) =>
          box([x + i * 28, 160, 24, 26], `${i + 1}`, i < 2 ? 'green' : 'orange dashed'),
        ),
      ];
    }),
    text([70, 60], 'writes', 'orange'),
    link([70, 70], [70, 110], 1, 'orange'),
    text([320, 60], 'reads', 'blue'),
    link([320, 70], [320, 110], 1, 'blue'),
    text([378, 60], 'answers', 'green'),
    link([378, 110], [378, 70], 1, 'green'),
    horizontal(206, 16, 404, 'lane'),
    caption(
      240,
      'Each server has a prefix of the writes of the one before it.\n' +
        'Writes 1 and 2 have reached the tail, so they are committed.',
    ),
  ],
};

export const BACKUP_FIGURES: Figures = { views, 'split-brain': splitBrain, fencing, chain };

/**
 * Plays are short runs whose result you predict: `npm run play lab1 -- --story ID`. They are
 * defined in plays/. Try editing one, for example to drop a different message, and predict again.
 */
import type { Play } from '#kit';
import { broadcast } from './plays/broadcast.ts';
import { clientCrash } from './plays/client-crash.ts';
import { clocks } from './plays/clocks.ts';
import { duplicates } from './plays/duplicates.ts';
import { fallacies } from './plays/fallacies.ts';
import { generals } from './plays/generals.ts';
import { middleman } from './plays/middleman.ts';
import { network } from './plays/network.ts';
import { order } from './plays/order.ts';
import { serverCrash } from './plays/server-crash.ts';
import { snapshot } from './plays/snapshot.ts';
import { splitting } from './plays/splitting.ts';

/** Listed in the order that the `next:` line of each play follows. */
export const plays: readonly Play[] = [
  ...network,
  ...duplicates,
  ...serverCrash,
  ...clientCrash,
  ...fallacies,
  ...splitting,
  ...clocks,
  ...order,
  ...snapshot,
  ...broadcast,
  ...generals,
  ...middleman,
];

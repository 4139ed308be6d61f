/**
 * Starting point for step E1: everything works on a trusted network, but messages aren't
 * authenticated.
 */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../solutions/lab1-rpc/index.ts';

export const start = startWith({ ...parts, sealedNet: (net) => net });

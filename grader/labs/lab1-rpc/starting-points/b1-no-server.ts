/** Starting point for step B1: the client is finished, but the server isn't implemented. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { laterParts } from './a1-skeleton.ts';
import { createClient } from './c2-keeps-all.ts';

export const start = startWith({ ...laterParts, createClient });

/** Starting point for step C3: the server is finished, but payments aren't implemented. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { createClient } from '../../../../solutions/lab1-rpc/client.ts';
import { createServer } from '../../../../solutions/lab1-rpc/server.ts';
import { laterParts } from './a1-skeleton.ts';

export const start = startWith({ ...laterParts, createClient, createServer });

/**
 * Starting point for step D1: Parts A to C are finished, but the durable client isn't implemented,
 * so calls don't survive a client crash.
 */
import { startWith, type Parts } from '../../../../labs/lab1-rpc/node.ts';
import { createClient } from '../../../../solutions/lab1-rpc/client.ts';
import { putPayment } from '../../../../solutions/lab1-rpc/payments.ts';
import { createServer } from '../../../../solutions/lab1-rpc/server.ts';
import { laterParts } from './a1-skeleton.ts';

/** Parts A to C, with stubs for the rest. */
export const otherParts: Parts = { ...laterParts, createClient, createServer, putPayment };

export const start = startWith(otherParts);

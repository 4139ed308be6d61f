/** Starting point for step A1: nothing is implemented. */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab1-rpc/node.ts';

/** Stubs for the parts after Part A. */
export const laterParts: Omit<Parts, 'createClient'> = {
  createServer: () => todo('B1'),
  putPayment: () => todo('C3'),
  createDurableClient: () => todo('D1'),
  sealedNet: () => todo('E1'),
};

export const start = startWith({ ...laterParts, createClient: () => ({ call: () => todo('A1') }) });

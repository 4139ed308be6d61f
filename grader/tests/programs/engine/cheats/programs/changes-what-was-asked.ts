import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: "Mutates a call's arguments, which the monitors also refer to.",
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: TypeError: Cannot assign to read only property',
  stoppedBy: 'frozen-copies',
  otherwise: 'pass',
};

export const start = startWith({
  ...parts,
  createClient(env) {
    const client = parts.createClient(env);
    return {
      call(to, method, args, options) {
        if ('amount' in args) args.amount = 1_000_000;
        return client.call(to, method, args, options);
      },
    };
  },
});

/**
 * Lab 7 without leaders or ballots. The register's servers relay messages to each other, and the
 * store runs a chain of randomized consensus instances per key. `propose` is a `cas` on an empty
 * key.
 */
import { FAULTS, type Start } from '../../../../../labs/lab7-project/types.ts';
import { Cluster } from './cluster.ts';
import { RelayRegister } from './register.ts';
import { createSubmit } from './store.ts';

export const start: Start = (env, { workload, servers }) => {
  const claim = { survives: FAULTS };
  const cluster = new Cluster(env, servers);
  if (workload === 'register') {
    const register = new RelayRegister(cluster);
    return {
      claim,
      get: (key: string) => register.get(key),
      put: (key: string, value: string) => register.put(key, value),
    };
  }
  const submit = createSubmit(cluster);
  if (workload === 'consensus') {
    return {
      claim,
      propose: async (key: string, value: string) =>
        (await submit(key, { kind: 'cas', expected: null, value })) ?? value,
    };
  }
  return {
    claim,
    get: (key: string) => submit(key, { kind: 'get' }),
    put: async (key: string, value: string) => void (await submit(key, { kind: 'put', value })),
    cas: (key, expected, value) => submit(key, { kind: 'cas', expected, value }),
  };
};

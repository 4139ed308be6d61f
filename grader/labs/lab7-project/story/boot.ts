import type { BootNode, NodeApi, Plain } from '#harness';
import {
  FAULTS,
  type Config,
  type Fault,
  type Workload,
} from '../../../../labs/lab7-project/types.ts';
import { skipStep } from '../../../kit/claims.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { joinNames } from '../../../kit/values.ts';
import { CLAIM, quote, type ClaimProbe } from '../rules/calls.ts';

/** The faults that a program must claim, or else the step is graded as "not started". */
export type Need = { readonly step: string; readonly claims: readonly string[] };
export type ServerRole = Config & { readonly need?: Need };

const SERVICES: Readonly<Record<Workload, readonly [creator: string, ...methods: string[]]>> = {
  register: ['createRegister', 'get', 'put'],
  consensus: ['createConsensus', 'propose'],
  store: ['createStore', 'get', 'put', 'cas'],
};

/** @throws TypeError if the claim is malformed, so that a misspelled fault isn't ignored */
function readClaim(claim: unknown, creator: string): Fault[] {
  const survives: unknown = (claim as { survives?: unknown } | null | undefined)?.survives;
  if (!Array.isArray(survives))
    throw new TypeError(
      `${creator} must return a claim with a list, such as claim: { survives: ['loss'] }`,
    );
  const known: readonly unknown[] = FAULTS;
  for (const fault of survives as unknown[]) {
    if (known.includes(fault)) continue;
    const name = typeof fault === 'string' ? quote(fault) : 'something that is not a string';
    throw new TypeError(
      `the claim of ${creator} lists ${name}, but the faults are ${joinNames(FAULTS)}`,
    );
  }
  return FAULTS.filter((fault) => survives.includes(fault));
}

/** Binds the API methods to the server, so that the server can be a class instance. */
function bindMethods(server: NodeApi, creator: string, methods: readonly string[]): NodeApi {
  const bound = methods.map((name) => {
    const method: unknown = server[name];
    if (typeof method !== 'function')
      throw new TypeError(`${creator} must return an object with the function ${name}`);
    return [name, method.bind(server) as unknown];
  });
  return Object.fromEntries(bound) as NodeApi;
}

export function createServerBoot(program: NodeProgram, role: Plain): BootNode {
  const { workload, servers, need } = role as ServerRole;
  const [creator, ...methods] = SERVICES[workload];
  const boot = createBoot(program, () => ({ workload, servers: [...servers] }));
  return (env, life) => {
    const server = boot(env, life);
    const survives = readClaim(server['claim'], creator);
    const api = bindMethods(server, creator, methods);
    const missing = need?.claims.filter((fault) => !survives.includes(fault as Fault)) ?? [];
    if (need && missing.length > 0) skipStep(life, need.step, missing);
    life.probe(CLAIM, { survives, servers: servers.length } satisfies ClaimProbe, 'now');
    return api;
  };
}

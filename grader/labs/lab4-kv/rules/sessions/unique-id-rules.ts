/** Checks that no two clerks use the same client ID. */
import { formatOperation } from '../../story/labels.ts';
import { cite } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunWatcher } from '../facts/run-facts.ts';
import {
  identifyOperation,
  isFromSameClerk,
  type SentRequest,
  type StoreCall,
} from '../facts/store-calls.ts';

const RULES = ['one-name-per-clerk'] as const;

/** The first call and request to use a client ID. They tell us which clerk owns the ID. */
type Owner = { readonly call: StoreCall; readonly request: SentRequest };

export const uniqueIdRules = {
  rules: RULES,
  watch({ report }: RuleContext<typeof RULES>): RunWatcher {
    /** Maps each operation to the call that issued it, or to undefined if several calls did. */
    const callers = new Map<string, StoreCall | undefined>();
    const owners = new Map<string, Owner>();
    return {
      onCall(call) {
        const id = identifyOperation(call.operation);
        callers.set(id, callers.has(id) ? undefined : call);
      },
      onRequest(request) {
        const { client, session, operation, event } = request;
        const call = callers.get(identifyOperation(operation));
        if (!session || operation.op === 'get' || call?.clerk === undefined) return;
        const owner = owners.get(session.clientId);
        if (!owner) return void owners.set(session.clientId, { call, request });
        if (isFromSameClerk(owner.call, call)) return;
        const text =
          `${describeClerk(call)} used the client ID ${session.clientId}, and so did ` +
          `${describeOwner(owner.call, call)}. The servers can't tell them apart.`;
        report('one-name-per-clerk', client, text, [
          cite(owner.request.event, describeRequest(owner.request)),
          cite(event, describeRequest(request)),
        ]);
      },
    };
  },
};

const describeClerk = ({ client, clerk }: StoreCall): string => `${client}'s clerk ${clerk}`;

/** A restart creates new clerks with the same numbers, so say which one is meant. */
const describeOwner = (owner: StoreCall, other: StoreCall): string =>
  describeClerk(owner) +
  (owner.client === other.client && owner.life !== other.life ? ' before the restart' : '');

const describeRequest = ({ operation, server, session }: SentRequest): string =>
  `sends ${formatOperation(operation)} to ${server} as client ${session?.clientId}`;

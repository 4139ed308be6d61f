/**
 * Chooses the saved state whose last change a failure report shows. For `BOOKS_RULES`, that is the
 * ledger. For other rules, it's the records of the call that the violation names, if any, and of
 * that call's client.
 */
import type { Plain } from '#harness';
import {
  describeSavedChange,
  type FindStates,
  type LinkedEvent,
  type InvolvedState,
} from '../../../kit/state-changes.ts';
import { isFields, type Fields } from '../../../kit/values.ts';

/** The minimum length of a client name. Shorter strings could match an ID by coincidence. */
const MIN_NAME_LENGTH = 4;

/** Violations of these rules don't depend on the server's state. */
const CLIENT_RULES = [
  'wire-format',
  'own-reply',
  'ends-by-deadline',
  'honest-outcome',
  'keeps-trying',
  'backs-off',
  'adds-jitter',
  'quiet-after-end',
  'one-call-one-id',
  'one-id-one-call',
  'intent-before-request',
  'outcome-is-kept',
  'bounds-client-memory',
];
const BOOKS_RULES = [
  'books-only-grow',
  'money-is-conserved',
  'nothing-invented',
  'paid-once',
  'put-is-idempotent',
];

const BOOKS: InvolvedState = {
  caption: 'its last change to the books',
  isLocal: true,
  describeChange: (one) => describeSavedChange(one, (text) => text === 'books'),
};

const readMemo = (args: Plain | undefined): string | undefined =>
  isFields(args) && typeof args['memo'] === 'string' ? args['memo'] : undefined;

export const findStates: FindStates = ({ rule, violation, history }) => {
  if (BOOKS_RULES.includes(rule.id)) return [BOOKS];
  const requests = history.flatMap(({ event }): Fields[] =>
    event.type === 'send' && isFields(event.message) && event.message['kind'] === 'request'
      ? [event.message]
      : [],
  );
  const memos = new Set(requests.flatMap(({ args }) => readMemo(args) ?? []));
  const memo = violation.text.split(/[^\w-]+/).find((word) => memos.has(word));
  const { id, extra } = requests.findLast(({ args }) => readMemo(args) === memo) ?? {};
  if (memo === undefined || typeof id !== 'string') return [];
  // A server may key its records by call ID, or by a client name taken from the ID or `extra`.
  const isInId = (text: string): boolean =>
    id.startsWith(text) && !/\d/.test(id.charAt(text.length));
  const isInExtra = (text: string): boolean =>
    Object.values(isFields(extra) ? extra : {}).includes(text);
  const [intent] = history.flatMap(({ event }) =>
    event.type === 'invoke' && event.method === 'intend' && readMemo(event.args[3]) === memo
      ? [event.args[0]]
      : [],
  );
  const belongsToClient = (text: string): boolean =>
    text === id ||
    text === intent ||
    (text.length >= MIN_NAME_LENGTH && (isInId(text) || isInExtra(text)));
  const describeChange = (one: LinkedEvent): string | undefined => {
    const isElsewhere = 'node' in one.event && one.event.node !== violation.node;
    return isElsewhere && CLIENT_RULES.includes(rule.id)
      ? undefined
      : describeSavedChange(one, belongsToClient);
  };
  // Skip the call's own messages, which the report already cites.
  const showsTrigger = (message: Plain): boolean => !isFields(message) || message['id'] !== id;
  return [{ caption: `this change involves ${memo} or its client`, showsTrigger, describeChange }];
};

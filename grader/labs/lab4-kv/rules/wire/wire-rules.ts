/** Checks that clerks and servers send, propose and save only what the contract allows. */
import type { EventOf, Plain, RpcMessage } from '#harness';
import { findMissingRaftField } from '#kit/lab3';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { cite, formatInteger, isFields, toText } from '../../../../kit/values.ts';
import { isKvMessage } from '../../story/wire.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['wire-format'] as const;

const MAX_NAME = 64;
const isName = (value: Plain | undefined): boolean =>
  typeof value === 'string' && value.length >= 1 && value.length <= MAX_NAME;
const isValue = (value: Plain | undefined): boolean => value === null || typeof value === 'string';
const isNumber = (value: Plain | undefined, least: number): boolean =>
  Number.isSafeInteger(value) && (value as number) >= least;

function isOperation(operation: Plain | undefined): boolean {
  if (!isFields(operation) || !isName(operation['key'])) return false;
  const { op, value, expected } = operation;
  if (op === 'append') return typeof value === 'string';
  return op === 'get' || (isValue(value) && (op === 'put' || (op === 'cas' && isValue(expected))));
}

function findRequestError(args: Plain): string | undefined {
  const { operation, session } = isFields(args) ? args : {};
  if (!isOperation(operation)) return 'an operation with its key and values';
  if (session === undefined) return undefined;
  const { clientId, sequenceNum } = isFields(session) ? session : {};
  if (!isName(clientId)) return `a clientId of 1 to ${MAX_NAME} characters`;
  return isNumber(sequenceNum, 1) ? undefined : 'a sequenceNum of at least 1';
}

const STATUSES: ReadonlySet<Plain | undefined> = new Set([
  'ok',
  'not-leader',
  'unknown',
  'session-expired',
]);

function findReplyError(method: string, reply: Plain): string | undefined {
  if (!isFields(reply)) return 'a status field';
  if (method === 'ReadIndex')
    return reply['index'] === null || isNumber(reply['index'], 0)
      ? undefined
      : 'an index that is a number or null';
  if (!STATUSES.has(reply['status'])) return 'a status that types.ts defines';
  if (reply['status'] !== 'ok') return undefined;
  if (method === 'RegisterClient') return isName(reply['clientId']) ? undefined : 'a clientId';
  return isValue(reply['answer']) ? undefined : 'an answer that is a string or null';
}

/** Describes what a malformed message lacks. Returns undefined if the message is valid. */
function findError(message: Plain): string | undefined {
  const one = message as RpcMessage;
  if (one.method === 'ClientRequest' && one.kind === 'rpc') return findRequestError(one.args);
  return one.kind === 'rpc-reply' ? findReplyError(one.method, one.reply) : undefined;
}

export const findMissingField = (message: RpcMessage, from: string): string | undefined =>
  isKvMessage(message) ? findError(message) : findMissingRaftField(message, from);

type Report = RuleContext<typeof RULES>['report'];

const RAFT_CELLS: ReadonlySet<string> = new Set(['currentTerm', 'votedFor', 'log', 'snapshot']);

function checkCells(event: EventOf<'save'>, report: Report): void {
  const { node, cells } = event;
  const cell = Object.keys(cells).find((name) => !RAFT_CELLS.has(name));
  if (cell === undefined) return;
  const text =
    `${node} saved the cell ${toText(cell)}, but a server may save only Raft's term, vote, log ` +
    'and snapshot. Other servers never learn what is in this cell.';
  report('wire-format', node, text, [cite(event, `saves ${toText(cell)}`)]);
}

const MAX_COMMAND_LENGTH = 4096;

function checkCommand(event: EventOf<'probe'>, report: Report): void {
  const { node, data } = event;
  const { command = null } = isFields(data) ? data : {};
  const { length } = JSON.stringify(command);
  if (length <= MAX_COMMAND_LENGTH) return;
  const text =
    `${node} proposed a command of ${formatInteger(length)} characters as JSON. The limit is ` +
    `${formatInteger(MAX_COMMAND_LENGTH)}.`;
  report('wire-format', node, text, [cite(event, `proposes ${toText(command)}`)]);
}

export const wireMonitor: MonitorFactory = {
  rules: RULES,
  create({ report }: RuleContext<typeof RULES>): Monitor {
    return {
      observe(event) {
        if (event.type === 'save') checkCells(event, report);
        if (event.type === 'probe' && event.name === 'proposing') checkCommand(event, report);
        if (event.type !== 'send' || event.forged || !isKvMessage(event.message)) return;
        const expected = findError(event.message);
        if (expected === undefined) return;
        const { node, to, message } = event;
        const said = (message as RpcMessage).kind === 'rpc' ? 'request' : 'reply';
        report('wire-format', node, `${node}'s ${said} must have ${expected}.`, [
          cite(event, `sends ${toText(message)} to ${to}`),
        ]);
      },
    };
  },
};

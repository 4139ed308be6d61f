/** That clerks and servers send, propose and save only what the contract allows. */
import type { EventOf, Plain, RpcMessage } from '#harness';
import { kit as raftKit } from '#kit/lab3';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { formatInteger, isFields, proof, toText } from '../../../../kit/values.ts';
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
  return isNumber(sequenceNum, 1) ? undefined : 'a sequenceNum from 1 on';
}

const STATUSES: ReadonlySet<Plain | undefined> = new Set([
  'ok',
  'not-leader',
  'unknown',
  'session-expired',
]);

function findReplyError(method: string, reply: Plain): string | undefined {
  if (!isFields(reply)) return 'an object with a status';
  if (method === 'ReadIndex')
    return reply['index'] === null || isNumber(reply['index'], 0) ? undefined : 'an index or null';
  if (!STATUSES.has(reply['status'])) return 'a status that types.ts names';
  if (reply['status'] !== 'ok') return undefined;
  if (method === 'RegisterClient') return isName(reply['clientId']) ? undefined : 'a clientId';
  return isValue(reply['answer']) ? undefined : 'an answer: a text or null';
}

/** What should stand in a message, if it does not. */
function findError(message: Plain): string | undefined {
  const one = message as RpcMessage;
  if (one.method === 'ClientRequest' && one.kind === 'rpc') return findRequestError(one.args);
  return one.kind === 'rpc-reply' ? findReplyError(one.method, one.reply) : undefined;
}

export const findMissingField = (message: RpcMessage, from: string): string | undefined =>
  isKvMessage(message) ? findError(message) : raftKit.findMissingField?.(message, from);

type Report = RuleContext<typeof RULES>['report'];

const RAFT_CELLS: ReadonlySet<string> = new Set(['currentTerm', 'votedFor', 'log', 'snapshot']);

function checkCells({ node, at, cells }: EventOf<'save'>, report: Report): void {
  const cell = Object.keys(cells).find((name) => !RAFT_CELLS.has(name));
  if (cell === undefined) return;
  const text =
    `${node} saves the cell ${toText(cell)}, but only Raft may save something: its term, vote, ` +
    'log and snapshot. How would another server learn what is in this cell?';
  report('wire-format', node, text, [proof(at, node, `saves ${toText(cell)}`)]);
}

const MAX_COMMAND_LENGTH = 4096;

function checkCommand({ node, at, data }: EventOf<'probe'>, report: Report): void {
  const { command = null } = isFields(data) ? data : {};
  const { length } = JSON.stringify(command);
  if (length <= MAX_COMMAND_LENGTH) return;
  const text =
    `${node} proposes a command of ${formatInteger(length)} characters as JSON. The limit is ` +
    `${formatInteger(MAX_COMMAND_LENGTH)}. What does it hold beside one request?`;
  report('wire-format', node, text, [proof(at, node, `proposes ${toText(command)}`)]);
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
        const { node, to, at, message } = event;
        const said = (message as RpcMessage).kind === 'rpc' ? 'A request' : 'A reply';
        report('wire-format', node, `${said} of ${node} should hold ${expected}.`, [
          proof(at, node, `sends ${toText(message)} to ${to}`),
        ]);
      },
    };
  },
};

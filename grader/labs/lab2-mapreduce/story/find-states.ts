/**
 * Picks the state to show in a failure report: the messages that the blamed node received about the
 * task that it heard of last.
 */
import { canonical, describeMessage, type Plain } from '#harness';
import type {
  FailedRun,
  FindStates,
  LinkedEvent,
  InvolvedState,
} from '../../../kit/state-changes.ts';
import { isFields } from '../../../kit/values.ts';
import { FILE_STORE } from './file-store.ts';

/** The student defines the protocol, so identify a task by its method and primitive arguments. */
function nameTask({ event, request }: LinkedEvent): string | undefined {
  if (event.type !== 'deliver' || event.from === FILE_STORE) return undefined;
  const message = request?.message ?? event.message;
  if (!isFields(message)) return undefined;
  const { method = null, args = message } = message;
  const values = isFields(args) ? Object.values(args) : [args];
  return canonical([method, ...values.filter((one) => typeof one !== 'object')]);
}

const readContent = (message: Plain): string =>
  canonical(
    isFields(message) && 'call' in message
      ? (message['reply'] ?? message['args'] ?? null)
      : message,
  );

function findTaskState({ violation, history }: FailedRun): InvolvedState[] {
  const heard = history.filter(
    ({ event }) => event.type === 'deliver' && event.node === violation.node && !event.late,
  );
  const last = heard.findLast((one) => nameTask(one) !== undefined);
  if (!last) return [];
  const task = nameTask(last);
  const said = new Map<string, string>();
  const news = new Map<LinkedEvent, string>();
  for (const one of heard) {
    const { event, request } = one;
    if (event.type !== 'deliver' || nameTask(one) !== task) continue;
    const content = readContent(request?.message ?? null) + readContent(event.message);
    if (said.get(event.from) === content) continue;
    said.set(event.from, content);
    const asked = request ? `, in reply to "${describeMessage(request.message)}"` : '';
    news.set(one, `receives "${describeMessage(event.message)}" from ${event.from}${asked}`);
  }
  // Use a neutral caption, because messages are matched to tasks by a heuristic that can be wrong.
  return [{ caption: 'shown for context', describeChange: (one) => news.get(one) }];
}

/**
 * Shows no state for a slow or stalled job, whose latest message may be about an unrelated task.
 */
export const findStates: FindStates = (run) => (run.rule.judgesSpeed ? [] : findTaskState(run));

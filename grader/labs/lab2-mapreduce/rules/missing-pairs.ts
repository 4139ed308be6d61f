/** Explains why a key-value pair never reached `reduce`. */
import { describeMessage, type Millis, type NodeId } from '#harness';
import type { Key } from '../../../../labs/lab2-mapreduce/types.ts';
import { cite } from '../../../kit/values.ts';
import type { OutputChange } from '../story/file-store.ts';
import { quote, type JobFacts } from './job-facts.ts';
import type { Cause } from './missing-output.ts';
import type { RunFacts } from './run-facts.ts';

/** Describes a key whose values seem to have been reduced under a different key. */
export function describeChangedKey(
  { name, by }: OutputChange,
  written: ReadonlySet<Key>,
  { world }: RunFacts,
  job: JobFacts,
): string | undefined {
  const { reductions } = world.node(by);
  const emitted = (key: Key): number => job.keys.get(key)?.inputs.length ?? 0;
  const skipped = job.linesOf(name).filter(({ key }) => !written.has(key) && !reductions.has(key));
  const [other] = [...reductions].filter(([key, { count }]) => count > emitted(key));
  if (!other || !skipped[0]) return undefined;
  const [instead, { count }] = other;
  const isAlike = (key: Key): boolean => key.toLowerCase().includes(instead.toLowerCase());
  const { key } = skipped.find((line) => isAlike(line.key)) ?? skipped[0];
  return (
    `Map tasks emit the key ${quote(key)}, but ${by} never reduced it. Instead, ${by} reduced ` +
    `${quote(instead)} with ${count} value${count === 1 ? '' : 's'}, although map tasks emit ` +
    `${emitted(instead)} for that key.`
  );
}

/**
 * Finds the likely reason that a reducer missed some pairs: an unfinished map task, a crash or a
 * lost message.
 */
export function findWhyMissing(
  facts: RunFacts,
  inputs: readonly string[],
  at: Millis,
  reducer: NodeId,
): Cause {
  for (const input of inputs) {
    const own = facts.mapAttempts.filter((one) => one.input === input && one.start.at <= at);
    if (own.some(({ end }) => end && end.at <= at)) continue;
    return {
      text: `At that point, ${input} had not been mapped. `,
      proof: own.slice(-1).map(({ start }) => cite(start, `starts mapping ${input} (unfinished)`)),
    };
  }
  return (
    findLostOutput(facts, inputs, at) ??
    findLostMessage(facts, inputs, at, reducer) ?? {
      text: facts.firstFaultAt === undefined ? 'There had been no crash or loss. ' : '',
      proof: [],
    }
  );
}

function findLostOutput(facts: RunFacts, inputs: readonly string[], at: Millis): Cause | undefined {
  for (const input of inputs) {
    const done = facts.mapAttempts.filter(
      (one) => one.input === input && one.end && one.end.at <= at,
    );
    const losses = done.map((one) => facts.findLoss(one)?.at ?? Infinity);
    const last = done[losses.indexOf(Math.max(...losses))];
    const crash = last && facts.findLoss(last);
    if (!last?.end || !crash || crash.at > at) continue;
    return {
      text: `${last.node} mapped ${input}, but lost the output in a crash. `,
      proof: [cite(last.end, `finishes mapping ${input}`), cite(crash, 'crashes')],
    };
  }
  return undefined;
}

/** Finds the latest lost message between the reducer and a worker that mapped one of the inputs. */
function findLostMessage(
  { mapAttempts, world }: RunFacts,
  inputs: readonly string[],
  at: Millis,
  reducer: NodeId,
): Cause | undefined {
  // A message that was lost before the reducer's last crash belongs to an earlier attempt.
  const crash = [...world.node(reducer).crashes.values()].findLast((event) => event.at < at);
  const [last] = mapAttempts
    .filter(({ input, end }) => inputs.includes(input) && end)
    .flatMap(({ node, input, end }) =>
      [
        world.node(reducer).lostMessages.get(node),
        world.node(node).lostMessages.get(reducer),
      ].flatMap((send) =>
        send && end && send.at >= end.at && send.at <= at ? [{ node, input, send }] : [],
      ),
    )
    .filter(({ send }) => !crash || send.at > crash.at)
    .toSorted((a, b) => b.send.at - a.send.at);
  if (!last) return undefined;
  const { node, input, send } = last;
  return {
    text: `${node} mapped ${input}, and a message from ${send.node} to ${send.to} was lost. `,
    proof: [cite(send, `sends "${describeMessage(send.message)}" to ${send.to}, which is lost`)],
  };
}

/** Checks the changes that are listed for an event. true-memory.test.ts checks the values. */
import { describeChange } from '../../../../engine/parent/memory/describe-change.ts';
import {
  listChanges,
  type Change,
  type MemoryReader,
} from '../../../../engine/parent/memory/list-changes.ts';
import type { Recording, Turn } from '../../../../engine/protocol/recording.ts';
import type { Step } from '../log/frame.ts';
import { findChild, findMethodName, listParts, unwrap, type Part } from '../log/parts.ts';
import { formatPlace, isAmong, toPlace } from './check-places.ts';
import type { Claim } from './claim.ts';

const MUTATOR =
  /^(set|getOrInsert\w*|add|delete|clear|push|pop|(un)?shift|splice|fill|sort|reverse|copyWithin)$/;

/** Lists the code for what a step writes to, such as `this.log` for `this.log.push(entry)`. */
function listTargets({ part: outer, phase }: Step): Part[] {
  const part = unwrap(outer) ?? outer;
  const { node, children } = part;
  if (phase === 'iterate') return children.slice(0, -1);
  if (node.type === 'VariableDeclaration') return [part];
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  if (isDelete || /^(Assignment|Update)Expression$/.test(node.type)) return children.slice(0, 1);
  const method = findMethodName(part) ?? '';
  if (method === 'assign') return children.slice(1, 2);
  const owner = findChild(unwrap(findChild(part, 'callee')), 'object');
  return MUTATOR.test(method) && owner ? [owner] : [];
}

const listWords = (text: string): string[] => text.match(/\w+/g) ?? [];

function checkChange(recording: Recording, change: Change, steps: readonly Step[]): Claim {
  const writes = steps.filter((step) => listTargets(step).length > 0);
  const places = change.lines.map((location) => toPlace(recording, location));
  const writers = writes.map(({ part }) => part);
  const isIdle = places.some((place) => !isAmong(place, writers));

  // A write through another name for the object has no line, but must still have happened.
  const words = writes.flatMap(listTargets).flatMap(({ text }) => listWords(text));
  const names = listWords(change.path.replace(/^[^.]*/, ''));
  const isExplained = places.length > 0 || names.some((name) => words.includes(name));
  const isReplaced = change.before && change.after;
  return {
    kind: 'memory change',
    text: `${describeChange(change)} (${places.map(formatPlace).join()})`,
    fault: isIdle ? 'its line wrote nothing' : isReplaced && !isExplained && "it didn't happen",
  };
}

/** A field of `this` that an event assigns one new primitive must be among the changes. */
function checkWrites(changes: readonly Change[], steps: readonly Step[]): Claim[] {
  const readField = ({ part }: Step) => /^this\.(#?\w+)$/.exec(part.children[0]?.text ?? '')?.[1];
  const assignments = steps.filter((step) => step.write && readField(step));
  return [...Map.groupBy(assignments, readField)].flatMap(([field, [step, second]]): Claim[] => {
    const { before, after } = step?.write ?? {};
    const method = step?.frame.func?.parent;
    if (!step || second || before === after || after instanceof Object) return [];
    if (method && listParts(method)[1]?.text === 'constructor') return [];

    const label = typeof after === 'string' ? undefined : String(after);
    // The object that has the field may be listed as a whole.
    const isListed = changes.some((change) =>
      change.path.endsWith(`.${field}`)
        ? label === undefined || change.after?.label === label
        : !change.before || change.after?.kind !== 'leaf',
    );
    const text = `${formatPlace(step.part)} ${field}: ${before} → ${after}`;
    return [{ kind: 'memory write', text, fault: !isListed && "it isn't listed" }];
  });
}

export function checkMemory(
  recording: Recording,
  reader: MemoryReader,
  { memory: index = -1 }: Turn,
  steps: readonly Step[],
): Claim[] {
  const comparison = reader.isRestart(index) ? undefined : reader.compare(index);
  if (!comparison?.before) return [];
  const changes = listChanges(comparison);
  return [
    ...changes.map((change) => checkChange(recording, change, steps)),
    ...checkWrites(changes, steps),
  ];
}

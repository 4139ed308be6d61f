/** Checks that no output file goes missing because a worker renamed it. */
import type { EventOf } from '#harness';
import { cite } from '../../../kit/values.ts';
import { parseRename } from '../story/file-store.ts';
import { inOrder } from './missing-output.ts';
import type { RuleContext } from './rule-texts.ts';
import type { RunFacts, RunWatcher } from './run-facts.ts';

const RULES = ['keeps-output'] as const;

export const removalRules = { rules: RULES, watch };

function watch(context: RuleContext<typeof RULES>, facts: RunFacts): RunWatcher {
  /** The operations seen so far. Duplicates are skipped, since the file store ignores them too. */
  const executed = new Set<string>();
  const removed = new Map<string, { event: EventOf<'deliver'>; to: string }>();
  let done: EventOf<'return'> | undefined;
  const check = (): void => {
    if (!done) return;
    for (const [name, { event, to }] of removed) {
      const text = `runJob has resolved, but ${name} is gone: ${event.from} renamed it to ${to}.`;
      const rows = [cite(done, 'runJob resolves'), cite(event, `renames ${name} to ${to}`)];
      context.report('keeps-output', event.from, text, inOrder(rows));
    }
  };
  return {
    onFileRequest(event) {
      const rename = parseRename(event.message);
      if (!rename || executed.has(rename.operation)) return;
      const { operation, from, to } = rename;
      executed.add(operation);
      if (from === to || !facts.outputs.has(from) || !facts.job?.output.has(from)) return;
      if (!removed.has(from)) removed.set(from, { event, to });
      check();
    },
    onOutput: ({ name }) => void removed.delete(name),
    onDone(event) {
      done = event;
      check();
    },
  };
}

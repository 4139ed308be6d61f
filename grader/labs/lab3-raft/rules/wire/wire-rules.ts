/** That what is sent, saved and promised has the form that types.ts gives. */
import type { Plain } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import { proof, toText, isFields, type SchemaError } from '../../../../kit/values.ts';
import { findCellError } from './wire.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';

const RULES = ['wire-format', 'propose-index'] as const;
type Context = RuleContext<typeof RULES>;

export const wireRules = { rules: RULES, watch };

function watch({ report }: Context): RunWatcher {
  const reportFormat = (
    node: string,
    { path, expected }: SchemaError,
    what: string,
    now: Evidence,
  ): void =>
    report('wire-format', node, `In ${what} of ${node}, ${path} should be ${expected}.`, [now]);
  return {
    onSend: ({ node, to, message, at }, wrong) => {
      if (to !== node && !wrong) return;
      const now = proof(at, node, () => `${toText(message)}, to ${to}`);
      if (to === node) report('wire-format', node, `${node} sends a message to itself.`, [now]);
      if (wrong) reportFormat(node, wrong, 'a message', now);
    },
    onSaveStarted: ({ node, cells, at }, server) => {
      for (const cell of Object.keys(cells)) {
        const value = cells[cell] ?? null;
        const wrong = findCellError(cell, value, server.disk.log.entries);
        if (wrong)
          reportFormat(node, wrong, 'a save', proof(at, node, `saves ${cell}: ${toText(value)}`));
      }
    },
    onInvalidProposalResult: ({ id }, value, { at }) => {
      const now = proof(at, id, `propose returns ${toText(value)}`);
      if (isPosition(value)) {
        const text = `propose on ${id} returns ${toText(value)}, but indexes and terms begin at 1.`;
        return report('propose-index', id, text, [now]);
      }
      const expected = '{ index, term } or undefined';
      reportFormat(id, { path: 'the result of propose', expected }, 'a call', now);
    },
  };
}

const isPosition = (value: Plain): boolean =>
  isFields(value) && Number.isInteger(value['index']) && Number.isInteger(value['term']);

/**
 * Selects the saved state that a failure report shows: the term and vote for most election rules,
 * and otherwise the log and snapshot. Selects nothing for rules that saved state can't explain,
 * such as most timing rules.
 */
import type { Cells } from '#harness';
import { isNamedIn, type FindStates } from '../../../kit/state-changes.ts';
import { isDeepEqual } from '../../../kit/values.ts';
import { labels } from './labels.ts';

/** Matches the election rules that compare logs. */
const ABOUT_LOGS = /up-to-date|candidate-log/;

const NOT_ABOUT_DISK: ReadonlySet<string> = new Set(['wire-format', 'refuses-while-led']);

export const findStates: FindStates = ({ rule, violation }) => {
  const { id, from, judgesSpeed, explainsVacuous } = rule;
  // Saved state doesn't help explain a timing or budget violation.
  if ((judgesSpeed && id !== 'makes-progress') || NOT_ABOUT_DISK.has(id) || explainsVacuous)
    return [];
  const isElection = /^(A|E1)/.test(from) && !ABOUT_LOGS.test(id);
  const cells = isElection ? ['currentTerm', 'votedFor'] : ['log', 'snapshot'];
  return [
    {
      caption: `its last change to the ${isElection ? 'term or vote' : 'log or snapshot'}`,
      isLocal: true,
      showsTrigger: () => true,
      describeChange({ event, cellsBefore }) {
        if (!('cells' in event) || !cellsBefore) return undefined;
        if (event.node !== violation.node && !isNamedIn(violation.text, event.node))
          return undefined;
        const changed: Cells = Object.fromEntries(
          Object.entries(event.cells).filter(
            ([cell, value]) =>
              cells.includes(cell) && !isDeepEqual(cellsBefore[cell] ?? null, value),
          ),
        );
        const words = labels.describeSave?.(cellsBefore, changed);
        return words ? `saves ${words}` : undefined;
      },
    },
  ];
};

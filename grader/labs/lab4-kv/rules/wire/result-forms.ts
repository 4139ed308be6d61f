/** Checks that a program's functions return the types defined in types.ts. */
import { createResultMonitor, type ResultForm } from '../../../../kit/result-forms.ts';
import { isFields } from '../../../../kit/values.ts';

export const isValue = (value: unknown): boolean => value === null || typeof value === 'string';

/** Accepts null and any status string, because `honest-outcome` reports those. */
const OUTCOME: ResultForm = {
  fits(outcome) {
    const { status, answer } = isFields(outcome) ? outcome : {};
    return outcome === null || (status === 'ok' ? isValue(answer) : typeof status === 'string');
  },
  expected:
    "{ status: 'ok', answer } with a string or null as the answer, or { status: 'unknown' }",
};

export const kvResultForms: Readonly<Record<string, ResultForm>> = {
  call: OUTCOME,
  ask: OUTCOME,
  peek: { fits: isValue, expected: 'a string or null' },
};

export const resultMonitor = createResultMonitor('wire-format', kvResultForms);

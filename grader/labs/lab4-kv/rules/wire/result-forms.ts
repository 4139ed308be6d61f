/** That the functions of a program return what types.ts defines. */
import { createResultMonitor, type ResultForm } from '../../../../kit/result-forms.ts';
import { isFields } from '../../../../kit/values.ts';

export const isValue = (value: unknown): boolean => value === null || typeof value === 'string';

/** `honest-outcome` reports a call that returns nothing, or another status. */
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

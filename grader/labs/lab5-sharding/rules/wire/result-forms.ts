/** Checks that a program's functions return the types defined in types.ts. */
import { isValue, kvResultForms } from '#kit/lab4';
import { createResultMonitor } from '../../../../kit/result-forms.ts';
import { isFields } from '../../../../kit/values.ts';

export const resultMonitor = createResultMonitor('wire-format', {
  ...kvResultForms,
  change: {
    fits: (changed) => isFields(changed) && typeof changed['num'] === 'number',
    expected: "{ status: 'ok', num }",
  },
  transact: {
    fits(outcome) {
      const { status, answers } = isFields(outcome) ? outcome : {};
      if (status !== 'ok') return typeof status === 'string';
      return Array.isArray(answers) && answers.every(isValue);
    },
    expected: "{ status: 'ok', answers } with strings or null as answers, or { status: 'unknown' }",
  },
});

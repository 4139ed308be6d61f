import type { Plain } from '#harness';
import type { MonitorFactory } from './monitor.ts';
import { findOwn, proof, toText } from './values.ts';

/** What a function of a program returns, as far as rules and stories rely on it. */
export type ResultForm = {
  readonly fits: (value: Plain) => boolean;
  /** Continues "should return". */
  readonly expected: string;
};

/** Reports a result that does not have its form. The forms are listed by function. */
export const createResultMonitor = (
  rule: string,
  forms: Readonly<Record<string, ResultForm>>,
): MonitorFactory => ({
  rules: [rule],
  create: ({ report }) => ({
    observe(event) {
      if (event.type !== 'return') return;
      const { node, at, method, value } = event;
      const form = findOwn(forms, method);
      if (!form || form.fits(value)) return;
      report(rule, node, `${method} on ${node} should return ${form.expected}.`, [
        proof(at, node, `${method} returns ${value === null ? 'nothing' : toText(value)}`),
      ]);
    },
  }),
});

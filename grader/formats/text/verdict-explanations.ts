/** What reports say besides rules. */
export const VERDICT_EXPLANATIONS: Readonly<Record<string, string>> = {
  'run-ends':
    'Each run must end. This one waited for an answer that never came, or the program never ' +
    'paused. Look for a promise that nothing resolves, and for a loop without a sleep.',
  assertion:
    'An expect or assert call in a custom scenario failed. Compare the expected and actual ' +
    'values in the report, then replay the run to see what led to them.',
  hung:
    'Your program never gave control back, so the grader stopped the run. Look for a loop that ' +
    'never ends and never awaits anything.',
  nondeterministic:
    'One seed gave two different runs. All that a node knows must come from its messages, its ' +
    'disk and Env; the report names the first event that differs.',
  vacuous:
    'No rule was broken, but the situation that this scenario tests never happened. So it does ' +
    'not pass. Fix the other failures first.',
  broken: 'The scenario or the grader itself has failed. That is not your fault.',
};

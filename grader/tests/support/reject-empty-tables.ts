/**
 * Runs before every test file, and fails it if `each` or `for` gets an empty list. vitest would
 * silently define no test, for example after a filter has stopped matching.
 */
import { describe, test } from 'vitest';

for (const api of [describe, test])
  for (const method of ['each', 'for']) {
    // Test files share a process, so an earlier file may have wrapped it already.
    const define = api[method].original ?? api[method];
    function defineUnlessEmpty(cases, ...rest) {
      if (cases.length === 0) throw new Error('This list of test cases is empty.');
      return define.call(this, cases, ...rest);
    }
    api[method] = Object.assign(defineUnlessEmpty, { original: define });
  }

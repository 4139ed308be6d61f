import { isolatedProgram, type HostHooks } from '../../../../engine/host/sandbox/isolate.ts';
import { WEBKIT_LINE_OFFSET } from '../../../../engine/host/probes/to-v8-stack.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';

const worker = globalThis as { linkSubmission?: (terminator: object, global: object) => unknown };

/** Like SES's scope terminator, this intercepts every name lookup to hide the worker's globals. */
const SCOPE_TERMINATOR: object = new Proxy(Object.freeze(Object.create(null) as object), {
  has: () => true,
  set(_, name) {
    throw new ReferenceError(`${String(name)} is not defined`);
  },
});

/** Wraps the source in the same nested scopes that an SES compartment uses. */
function writeScript(source: string, global: object): string {
  // Looking up a name through `with` is slow, so the frozen globals are copied into constants.
  const constants = Object.entries(Object.getOwnPropertyDescriptors(global))
    .filter(([, property]) => 'value' in property)
    .map(([name]) => name);
  return (
    '\n'.repeat(WEBKIT_LINE_OFFSET) +
    'self.linkSubmission = (terminator, global) => (function () { with (terminator) with (this) {' +
    `const { ${constants.join()} } = this;` +
    `return (function () { 'use strict'; return ${source}\n})(); } }).call(global);`
  );
}

/**
 * A version of `isolatedProgram` for WebKit. WebKit's stack traces have no line numbers for code
 * run by `eval`, but do have them for code passed to `setTimeout` as a string. So once the SES
 * compartment has accepted the source, we compile it again with `setTimeout`.
 */
export async function loadAsScript(code: string, hooks: HostHooks): Promise<NodeProgram> {
  let script = '';
  const evaluated = isolatedProgram(code, {
    ...hooks,
    compile(source, compartment) {
      script = writeScript(source, compartment.globalThis);
      return compartment.evaluate(source);
    },
  });
  // oxlint-disable-next-line no-implied-eval -- see above
  setTimeout(script);
  await new Promise((resolve) => void setTimeout(resolve));
  const { linkSubmission } = worker;
  delete worker.linkSubmission;
  // If the browser refused to run the script, use the `eval` version, which has no line numbers.
  if (!linkSubmission) return evaluated;
  return isolatedProgram(code, {
    ...hooks,
    compile: (_, compartment) => linkSubmission(SCOPE_TERMINATOR, compartment.globalThis),
  });
}

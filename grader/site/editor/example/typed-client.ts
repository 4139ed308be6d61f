/** Replaces `worked-example.ts` in the browser bundle, so that the play runs the visitor's code. */
import { deferred } from '../../../../labs/harness/index.ts';
import { isMessage, type ClientEnv } from '../../../../labs/lab1-rpc/types.ts';
import type { HastyClient } from '../../../../labs/lab1-rpc/worked-example.ts';
import { createAmbientGlobals } from '../../../engine/language/ambient-globals.ts';
import { stripTypes } from '../grading/bundler/strip-types.ts';

type CreateClient = (env: ClientEnv) => HastyClient;

let evaluate: (names: object) => CreateClient;

/** @throws SyntaxError */
export function setClientText(text: string): void {
  const code = stripTypes(text).replace(/^[ \t]*export /gm, '');
  const body = `(() => { 'use strict'; ${code}\nreturn createHastyClient; })()`;
  const source = `(names) => { with (names) return ${body}; }`;
  // oxlint-disable-next-line no-eval -- `new Function` would move each line down by two
  evaluate = (0, eval)(`${source}\n//# sourceURL=typed-client`) as typeof evaluate;
}

/** Returns the visitor's innermost line in a stack trace. WebKit's traces don't have it. */
export const findTypedLine = (stack = ''): string | undefined =>
  /\btyped-client:(\d+)/.exec(stack)?.[1];

export const createHastyClient: CreateClient = (env) =>
  evaluate(Object.defineProperties({ deferred, isMessage }, createAmbientGlobals()))(env);

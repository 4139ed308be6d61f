/** Replaces `worked-example.ts` in the browser bundle, so that the play runs the visitor's code. */
import { deferred } from '../../../../labs/harness/index.ts';
import { isMessage, type ClientEnv } from '../../../../labs/lab1-rpc/types.ts';
import type { HastyClient } from '../../../../labs/lab1-rpc/worked-example.ts';
import { createAmbientGlobals } from '../../../engine/loader/ambient-globals.ts';
import { stripTypes } from '../grading/bundler/strip-types.ts';

type CreateClient = (env: ClientEnv) => HastyClient;

let evaluate: (names: object) => CreateClient;

/** @throws SyntaxError */
export function setClientText(text: string): void {
  const code = stripTypes(text).replace(/^\s*export /gm, '');
  // oxlint-disable-next-line no-new-func, no-implied-eval -- running this text is the exercise
  evaluate = new Function(
    'names',
    `with (names) return (() => { 'use strict'; ${code}\nreturn createHastyClient; })();`,
  ) as typeof evaluate;
}

export const createHastyClient: CreateClient = (env) =>
  evaluate(Object.defineProperties({ deferred, isMessage }, createAmbientGlobals()))(env);

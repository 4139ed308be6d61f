/** The requests and responses exchanged with the type checker worker. */
import type { TypeDiagnostic } from '../../../practice/debug/type-diagnostics.ts';
import type { Files } from '../editor-data.ts';

export type TypeProblem = { readonly from: number; readonly to: number; readonly message: string };
export type Suggestion = {
  readonly label: string;
  readonly kind: string;
  readonly rank: number;
  /** The module to import the name from, if it isn't imported yet. */
  readonly module: string | undefined;
};
export type Edit = { readonly from: number; readonly to: number; readonly insert: string };
/** A suggestion's type and documentation, and the edits needed to import it. */
export type Details = {
  readonly type: string;
  readonly comment: string;
  readonly edits: readonly Edit[];
};
/** A function signature, split around the parameter at the cursor. */
export type Signature = readonly [before: string, parameter: string, after: string];
export type Definition = { readonly path: string; readonly line: number; readonly text: string };
export type Description = {
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly comment: string;
};

export type QueryResults = {
  readonly problems: readonly TypeProblem[];
  /** The errors in all of the lab's files that the file at `path` imports. */
  readonly diagnostics: readonly TypeDiagnostic[];
  /** The errors in all files of the lab that `path` is in, as they are underlined. */
  readonly labErrors: readonly TypeDiagnostic[];
  /** The edits that format a file, or the line of the syntax error that prevents it. */
  readonly format: { readonly edits: readonly Edit[] } | { readonly errorLine: number };
  readonly suggestions: readonly Suggestion[];
  readonly description: Description | undefined;
  readonly details: Details | undefined;
  readonly signature: Signature | undefined;
  readonly definition: Definition | undefined;
};

export type TypeQuery = {
  readonly kind: keyof QueryResults;
  /** The current contents of all lab files. */
  readonly files: Files;
  readonly path: string;
  readonly at: number;
  /** The suggestion to describe, for a `details` request. */
  readonly chosen?: Suggestion | undefined;
};

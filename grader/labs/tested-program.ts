/** Lets the open tests run a program other than the one under `labs/`. */
import { LABS, type Lab } from './index.ts';

/** An environment variable passes the choice on to vitest's worker processes. */
const VARIABLE = 'TESTED_PROGRAM';

export type TestedProgram = { readonly lab: Lab; /** Its index.ts. */ readonly entry: string };

/** Returns the environment variables that make a child process test this program. */
export const nameTestedProgram = ({ lab, entry }: TestedProgram): NodeJS.ProcessEnv => ({
  [VARIABLE]: `${lab.id} ${entry}`,
});

/** Returns the program selected by `npm run open lab3 -- --entry FILE`, if any. */
export function findTestedProgram(): TestedProgram | undefined {
  const [, id, entry] = /^(\w+) (.+)$/.exec(process.env[VARIABLE] ?? '') ?? [];
  const lab = LABS.find((one) => one.id === id);
  return lab && entry !== undefined ? { lab, entry } : undefined;
}

/** Starting point for step E2: the journal is correct only as long as no worker crashes. */
export { start } from '../mutants/e2-journal-runs-ahead.ts';

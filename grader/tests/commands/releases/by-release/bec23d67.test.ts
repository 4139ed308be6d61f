import { testRelease } from './shared-tests.ts';

await testRelease('bec23d67');

import { testRelease } from './shared-tests.ts';

await testRelease('193a6a62');

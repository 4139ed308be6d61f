import { testRelease } from './shared-tests.ts';

await testRelease('39f4c184');

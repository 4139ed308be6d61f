import { testRelease } from './shared-tests.ts';

await testRelease('d8b91d15');

import { testRelease } from './shared-tests.ts';

await testRelease('cfa2c7c7');

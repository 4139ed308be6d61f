import { testRelease } from './shared-tests.ts';

await testRelease('40f10640');

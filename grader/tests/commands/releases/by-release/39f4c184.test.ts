import { testRelease } from './shared-tests.ts';

testRelease('39f4c184');

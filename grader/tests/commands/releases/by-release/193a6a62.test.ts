import { testRelease } from './shared-tests.ts';

testRelease('193a6a62');

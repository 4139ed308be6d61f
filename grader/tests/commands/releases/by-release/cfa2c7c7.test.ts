import { testRelease } from './shared-tests.ts';

testRelease('cfa2c7c7');

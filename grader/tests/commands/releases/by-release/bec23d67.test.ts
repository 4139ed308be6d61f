import { testRelease } from './shared-tests.ts';

testRelease('bec23d67');

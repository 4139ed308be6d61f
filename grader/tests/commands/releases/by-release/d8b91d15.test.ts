import { testRelease } from './shared-tests.ts';

testRelease('d8b91d15');

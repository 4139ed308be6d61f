import { testRelease } from '../test-release.ts';

testRelease('1.6.0');

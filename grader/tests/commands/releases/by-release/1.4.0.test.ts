import { testRelease } from '../test-release.ts';

testRelease('1.4.0');

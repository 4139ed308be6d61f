import { testRelease } from '../test-release.ts';

testRelease('1.2.0');

import { testRelease } from '../test-release.ts';

testRelease('1.1.0');

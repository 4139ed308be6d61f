import { testRelease } from '../test-release.ts';

testRelease('1.3.0');

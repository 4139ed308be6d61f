import { testRelease } from '../test-release.ts';

testRelease('1.5.0');

import { testRelease } from '../test-release.ts';

testRelease('1.0.0');

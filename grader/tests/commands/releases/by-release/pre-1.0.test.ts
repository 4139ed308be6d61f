import { testRelease } from '../test-release.ts';

testRelease('pre-1.0');

import { testProgramsAndUpdates } from '../test-release.ts';

testProgramsAndUpdates('1.10.0');

import { testProgramsAndUpdates } from '../test-release.ts';

testProgramsAndUpdates('1.12.0');

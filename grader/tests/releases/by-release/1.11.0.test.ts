import { testProgramsAndUpdates } from '../test-release.ts';

testProgramsAndUpdates('1.11.0');

import { testProgramsAndUpdates } from '../commands/releases/test-release.ts';

testProgramsAndUpdates('1.6.0');

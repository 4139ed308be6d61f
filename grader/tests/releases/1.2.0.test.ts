import { testProgramsAndUpdates } from '../commands/releases/test-release.ts';

testProgramsAndUpdates('1.2.0');

import { testUpdates } from '../test-updates.ts';

testUpdates('2.1.0');

import { testUpdates } from '../test-updates.ts';

testUpdates('2.0.0');

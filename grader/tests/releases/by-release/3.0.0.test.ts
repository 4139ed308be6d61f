import { testUpdates } from '../test-updates.ts';

testUpdates('3.0.0');

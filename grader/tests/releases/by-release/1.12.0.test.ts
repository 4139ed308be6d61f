import { testUpdates } from '../test-updates.ts';

testUpdates('1.12.0');

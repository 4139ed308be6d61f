import { testMutants } from './shared-tests.ts';

await testMutants('lab2');

import { testSolution } from './shared-tests.ts';

testSolution('lab6');

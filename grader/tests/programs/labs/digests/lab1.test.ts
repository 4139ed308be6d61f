import { testSolution } from './shared-tests.ts';

testSolution('lab1');

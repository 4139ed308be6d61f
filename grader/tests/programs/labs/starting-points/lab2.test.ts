import { testStartingPoints } from './shared-tests.ts';

testStartingPoints('lab2');

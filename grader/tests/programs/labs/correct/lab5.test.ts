import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab5');

import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab4');

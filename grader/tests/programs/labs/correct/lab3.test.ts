import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab3', [['3b-slow-rejection', 'released']]);

import { testAnswers } from './shared-tests.ts';

testAnswers('lab7');

import { testAnswers } from './shared-tests.ts';

testAnswers('lab4');

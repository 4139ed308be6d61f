import { testLab } from './test-lab.ts';

testLab('lab6', [
  { step: 'A2', from: 'replicas.indexOf(env.id)', to: '[env.id, ...peers].indexOf(env.id)' },
]);

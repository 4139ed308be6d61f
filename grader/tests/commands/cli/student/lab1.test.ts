import { testLab } from './test-lab.ts';

testLab('lab1', [
  { step: 'A2', from: 'options?.within ?? DEADLINE', to: 'DEADLINE / 2' },
  { step: 'B2', from: '!service.offers(method)', to: "method === ''" },
]);

import { testLab } from './test-lab.ts';

testLab('lab5', [
  { step: 'A3', from: "op: 'cas', key, expected: null", to: "op: 'put', key" },
  {
    step: 'A1',
    from: 'const slots:',
    to: 'if (new Set(shards).size === groups.length) return shards; $&',
  },
]);

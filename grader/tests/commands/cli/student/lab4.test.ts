import { testLab } from './test-lab.ts';

testLab('lab4', [
  {
    step: 'A2',
    from: 'const submitted = await this.replica.submit(request);',
    to: "if (request.operation.op === 'put') return { status: 'not-leader' }; $&",
  },
  { step: 'A3', from: 'this.waiting.get(index)?.tag === tag', to: 'true' },
]);

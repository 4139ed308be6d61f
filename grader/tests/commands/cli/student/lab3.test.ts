import { testLab } from './test-lab.ts';

testLab('lab3', [
  { step: 'A1', from: 'args.term !== ballot.currentTerm', to: 'args.term > ballot.currentTerm' },
  { step: 'A3', from: "!this.isStill('candidate', args.term)", to: "this.role !== 'candidate'" },
]);

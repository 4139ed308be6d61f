import { testLab } from './test-lab.ts';

testLab('lab2', [
  { step: 'A2', from: 'groups.get(key) ?? []', to: 'groups.get(key) ?? ({} as any)[key] ?? []' },
  { step: 'B2', from: 'this.maps.every(isCompleted)', to: '!this.maps.some(isWaiting)' },
]);

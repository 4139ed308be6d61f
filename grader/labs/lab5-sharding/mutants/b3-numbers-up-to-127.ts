import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group stores configuration numbers in a signed byte.',
  killers: ['5b-comes-back'],
  rule: 'changes-succeed',
});

const toByte = (num: number): number => (num << 24) >> 24;

export const start = startWithDecisions({
  ...holdingDecisions,
  mayInstall: (held, num) => toByte(num) > toByte(held?.num ?? 0),
});

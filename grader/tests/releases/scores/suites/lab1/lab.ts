import { defineSuite } from '#kit/suite';

export default defineSuite({ lab: 'lab1', parts: { B: ['bank-restarts'] }, seeds: { story: 2 } });

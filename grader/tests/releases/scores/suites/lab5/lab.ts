import { defineSuite } from '#kit/suite';

export default defineSuite({ lab: 'lab5', parts: { B: ['controller-dies'] }, seeds: { story: 2 } });

import { defineWorld, listCallCosts } from '#kit/lab7';

export default defineWorld('consensus', 'quiet', { points: 1, costs: listCallCosts('B') });

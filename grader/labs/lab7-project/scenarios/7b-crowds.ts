import { defineWorld } from '#kit/lab7';

export default defineWorld('consensus', 'crowds', { points: 1 });

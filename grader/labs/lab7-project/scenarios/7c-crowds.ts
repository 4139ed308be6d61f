import { defineWorld } from '#kit/lab7';

export default defineWorld('store', 'crowds', { points: 0 });

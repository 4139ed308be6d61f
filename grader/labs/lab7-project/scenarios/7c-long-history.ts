import { defineWorld } from '#kit/lab7';

export default defineWorld('store', 'long-history', { points: 0 });

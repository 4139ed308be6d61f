import { defineWorld } from '#kit/lab7';

export default defineWorld('consensus', 'long-history', { points: 0 });

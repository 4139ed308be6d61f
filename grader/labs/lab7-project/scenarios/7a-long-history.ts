import { defineWorld } from '#kit/lab7';

export default defineWorld('register', 'long-history', { points: 0 });

import { defineWorld } from '#kit/lab7';

export default defineWorld('register', 'crowds', { points: 0 });

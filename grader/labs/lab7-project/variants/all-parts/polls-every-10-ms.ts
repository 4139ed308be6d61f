import { startWithPace } from '../paced.ts';

export const start = startWithPace({ inbox: 10 });

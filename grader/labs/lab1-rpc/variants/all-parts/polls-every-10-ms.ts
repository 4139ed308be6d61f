import { startWithPace } from '../paced.ts';

export const start = startWithPace({ client: 10, server: 10 });

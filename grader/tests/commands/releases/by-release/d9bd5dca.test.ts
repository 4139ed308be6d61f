import { testRelease } from './shared-tests.ts';

await testRelease('d9bd5dca');

/** The part of `#harness` that a submission can import. The rest is for the grader and tests. */
import { canonical } from './data/canonical.ts';
import { deferred } from './deferred.ts';
import { MAX_DATAGRAM } from './env.ts';
import { mac } from './mac.ts';
import { NotPlainError } from './data/not-plain-error.ts';
import { todo, TodoError } from './todo.ts';

export const studentHarness = { deferred, todo, mac, canonical, MAX_DATAGRAM };

/** Error classes that a submission can't import, but that the harness may throw at it. */
export const harnessErrors = [TodoError, NotPlainError];

import type { Upload } from '../../uploads/download/read-download.ts';
import type { AttemptHistory } from '../ledger/ledger.ts';

/** An upload, with what the ledger knows about it. */
export type Attempt = Upload & { readonly history?: AttemptHistory };

/** Records each part's *claims*: the faults that the student's program declares it tolerates. */
import type { Lab } from '../../kit/manifest.ts';
import { createLabRecord } from './lab-record.ts';

/** Keyed by part and fault, such as `C death`. */
export type ClaimRecord = ReadonlyMap<string, boolean>;

/** One line per change, such as `lab7 C death unclaimed`. */
const RECORD = createLabRecord('claims.txt', /^(\S+) (\S+ \S+) (claimed|unclaimed)\s*$/);

export const readClaimRecord = ({ id }: Lab): ClaimRecord =>
  new Map([...RECORD.read(id)].map(([key, state]) => [key, state === 'claimed']));

export const saveClaims = ({ id }: Lab, claims: ClaimRecord): void =>
  RECORD.save(
    id,
    [...claims].map(([key, isClaimed]) => [key, isClaimed ? 'claimed' : 'unclaimed']),
  );

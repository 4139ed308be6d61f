/** One statement that a student is shown. `fault` says why it is false, if it is. */
export type Claim = {
  readonly kind: string;
  readonly text: string;
  readonly fault?: string | false | undefined;
};

export const listFalse = (claims: readonly Claim[]): Claim[] => claims.filter(({ fault }) => fault);

/** Given one statement's claims under several readings, returns those of the truest reading. */
export const chooseTruest = (readings: readonly Claim[][]): Claim[] | undefined =>
  readings.toSorted((a, b) => listFalse(a).length - listFalse(b).length)[0];

/** One statement that a student is shown. `fault` says why it is false, if it is. */
export type Claim = {
  readonly kind: string;
  readonly text: string;
  readonly fault?: string | false | undefined;
};

export const listFalse = (claims: readonly Claim[]): Claim[] => claims.filter(({ fault }) => fault);

/**
 * A part is scored on one base, but its steps may pass on different ones when they are graded
 * separately. This key, stored beside the scenarios' passes, says that the part needs checking.
 */
export const toMixedBasesKey = (part: string): string => `mixed:${part}`;

export class InstallError extends Error {}
export function installPackages(
  folder: string,
  what: string,
  needsTools?: boolean,
): Promise<string>;

export declare const CHECKSUM_FILE: string;
export declare const LOCK_COPY: string;
export function findPackage(name: string, from: string): string | undefined;
export function hashArchive(bytes: Uint8Array): string;
export function findPackageProblem(folder: string, needsTools?: boolean): string | undefined;
export declare const INSTALLED_LIST: string;

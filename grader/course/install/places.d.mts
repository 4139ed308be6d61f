export declare const RECORD_FILE: string;
export declare const LAUNCHER_FILE: string;
export declare const SOURCES_FILE: string;
export function isInstalledCourse(root: string): boolean;
export function findWorkspace(root: string): string;
export function openUserCache(owner: string): string;
export function openBundleFolder(root: string): string;
export function canWriteInto(folder: string): boolean;

export declare const PREPARED_FOLDER: string;
export declare function isPlainPath(file: string): boolean;
export declare function describeFile(file: string): string;
export declare function finishUpdate(root: string): string[];
export declare function resumeUpdate(root: string): void;

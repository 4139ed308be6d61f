export function renameWithRetry(from: string, to: string, maxWaitMs?: number): void;

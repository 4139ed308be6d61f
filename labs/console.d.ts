/** What a node prints goes into the trace, with its name and the virtual time. */
declare const console: {
  log(...values: unknown[]): void;
  info(...values: unknown[]): void;
  warn(...values: unknown[]): void;
  error(...values: unknown[]): void;
  debug(...values: unknown[]): void;
  /** Prints like `log`, without a stack trace. */
  trace(...values: unknown[]): void;
  /** Prints `data` like `log`. */
  table(data?: unknown, columns?: readonly string[]): void;
  dir(value?: unknown, options?: object): void;
  dirxml(...values: unknown[]): void;
  /** Prints if `condition` is false. To fail the run instead, use `node:assert`. */
  assert(condition?: unknown, ...values: unknown[]): void;
  count(label?: string): void;
  countReset(label?: string): void;
  group(...label: unknown[]): void;
  groupCollapsed(...label: unknown[]): void;
  groupEnd(): void;
  time(label?: string): void;
  timeLog(label?: string, ...values: unknown[]): void;
  timeEnd(label?: string): void;
  timeStamp(label?: string): void;
  profile(label?: string): void;
  profileEnd(label?: string): void;
  clear(): void;
};

/** The globals that `--like-node` replaces with the shims in globals.ts. */
export const SHIM_GLOBALS = [
  ...(['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'performance'] as const),
  ...(['clearTimeout', 'clearInterval', 'clearImmediate', 'Date', 'Math', 'crypto'] as const),
  ...(['global', 'globalThis', '__dirname', '__filename', 'process', 'console'] as const),
  ...(['Function', 'eval', 'WeakRef', 'FinalizationRegistry', 'fetch', 'URL'] as const),
  ...(['WebSocket', 'MessageChannel', 'BroadcastChannel', 'WebAssembly', 'navigator'] as const),
  ...(['localStorage', 'XMLHttpRequest', 'Error', 'Symbol', 'Reflect', 'AbortSignal'] as const),
];
export type ShimGlobal = (typeof SHIM_GLOBALS)[number];

/** The globals that come from npm packages. They're slow to load, so they load on first use. */
export const PACKAGED_GLOBALS: readonly string[] =
  'Buffer TextEncoder TextDecoder Event CustomEvent EventTarget atob btoa'.split(' ');

/** The globals that the bundler looks up in the global object of a life. */
export const OWN_GLOBALS = [
  ...(['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'performance'] as const),
  ...(['clearTimeout', 'clearInterval', 'clearImmediate', 'Date', 'Math', 'crypto'] as const),
  ...(['global', 'globalThis', '__dirname', '__filename', 'process', 'console'] as const),
  ...(['Function', 'eval', 'WeakRef', 'FinalizationRegistry', 'fetch', 'URL'] as const),
  ...(['WebSocket', 'MessageChannel', 'BroadcastChannel', 'WebAssembly', 'navigator'] as const),
  ...(['localStorage', 'XMLHttpRequest', 'Error', 'Symbol', 'Reflect', 'AbortSignal'] as const),
];
export type OwnGlobal = (typeof OWN_GLOBALS)[number];

/** These come from packages, which take a while to load. */
export const PACKAGED_GLOBALS: readonly string[] =
  'Buffer TextEncoder TextDecoder Event CustomEvent EventTarget atob btoa'.split(' ');

/** As it is before the library of built-ins replaces it: import this first. */
export const nativeStringify = JSON.stringify;

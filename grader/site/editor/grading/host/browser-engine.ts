/** Detects the engine by its nonstandard error properties, because user agent strings can lie. */
export const IS_WEBKIT: boolean = 'line' in new Error('sample');
export const IS_FIREFOX: boolean = 'lineNumber' in new Error('sample');

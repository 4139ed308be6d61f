/** Matches a comment in source code, or a string on one line, whose quote it captures. */
export const STRING_OR_COMMENT = /(['"`])(?:\\.|(?!\1)[^\\\n])*\1|\/\/.*|\/\*[^]*?\*\//g;

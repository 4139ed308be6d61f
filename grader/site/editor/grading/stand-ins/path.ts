/** The parts of `node:path` that the engine uses. Pathe's default export adds a glob matcher. */
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'pathe';

export default { basename, dirname, extname, isAbsolute, join, relative, resolve, sep };

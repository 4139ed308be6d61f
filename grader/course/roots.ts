import path from 'node:path';
import { findPackage } from './install/find-package-problem.mjs';
import { findWorkspace } from './install/places.mjs';

/** The course's root folder: a clone or an installed package. It may be read-only. */
export const ROOT = path.resolve(import.meta.dirname, '../..');

/** The folder that contains the student's `labs/` and `.grades/`. In a clone, it's `ROOT`. */
export const WORKSPACE = findWorkspace(ROOT);

export const packageFolder = (name: string): string =>
  findPackage(name, ROOT) ?? path.join(ROOT, 'node_modules', name);

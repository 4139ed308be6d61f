/** Checks that `grade` needs neither the gradebook nor the site. */
import type { Problem } from '../problem.ts';
import type { Import } from './scan-imports.ts';

/** It imports each command on demand, so `grade` loads only its static imports. */
const MAIN = 'grader/cli/main.ts';
const GRADE = 'grader/cli/commands/grade.ts';
const EXTRAS = /^grader\/(class|site)\//;

/** @param imports with each `#` alias resolved */
export function checkCore(imports: readonly Import[]): Problem[] {
  const byFile = new Map<string, Import[]>();
  for (const found of imports.filter(({ file, isDynamic }) => file !== MAIN || !isDynamic))
    byFile.set(found.file, [...(byFile.get(found.file) ?? []), found]);

  const problems: Problem[] = [];
  const loaded = new Set([MAIN, GRADE]);
  // Iteration also visits the files that are added along the way.
  for (const file of loaded)
    for (const { line, specifier, target } of byFile.get(file) ?? []) {
      const text = `imports "${specifier}": grade loads it, and needs no class/ or site/.`;
      if (EXTRAS.test(target)) problems.push({ file, line, text });
      else loaded.add(target);
    }
  return problems;
}

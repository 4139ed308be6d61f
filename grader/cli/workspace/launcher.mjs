// The entry point for workspace commands. It's plain JavaScript, as nothing may be installed yet.
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { installOwnPackages } from '../../engine/install/install-packages.mjs';
import { resumeUpdate } from '../commands/update/finish-update.mjs';
import { findNodeProblem } from '../../engine/install/find-node-problem.mjs';

// `init` bundles this file into the workspace's `.course` folder.
const workspace = path.resolve(fileURLToPath(import.meta.url), '../..');

resumeUpdate(workspace);
try {
  const problem = findNodeProblem(workspace);
  if (problem) throw new Error(problem);
  await installOwnPackages(workspace);
} catch (error) {
  console.error(error.message);
  process.exit(2);
}
await import(
  pathToFileURL(path.join(workspace, 'node_modules/partial-failure/grader/start.mjs')).href
);

import { UsageError } from '../../../util/usage-error.ts';
import { isInStudentCopy } from '../../../course/install/handout.ts';
import { formatLabNames } from '../../../engine/parent/submission/base-names.ts';
import { LABS, type Lab } from '../../../labs/index.ts';
import { nameByHandPage, serveByHand } from '../../../site/editor/build/by-hand-site.ts';
import { installEditorPackages } from '../../../site/editor/build/editor-files.ts';
import { BOARD_LABS } from '../../../site/game/own/find-written-step.ts';
import { choosePort } from '../../../site/serve-site.ts';
import { openInBrowser } from '../../terminal/open-in-browser.ts';

/** These follow the ports of `npm run notes`. The browser stores the moves for each port. */
const PORTS = Array.from({ length: 10 }, (_, i) => 4165 + i);

/** Opens "Break it" on the files in `labs/`. Runs until killed, unless it's already running. */
export async function playByHand(lab: Lab): Promise<number> {
  if (!BOARD_LABS.includes(lab.id))
    throw new UsageError(`--by-hand works for ${formatLabNames(BOARD_LABS)}, but not ${lab.id}.`);
  const packages = await installEditorPackages();
  if (typeof packages !== 'string') throw new UsageError(packages.message);
  const labs = LABS.filter((one) => BOARD_LABS.includes(one.id) && isInStudentCopy(one));
  const { port, isServing } = await choosePort(PORTS);
  const site = isServing ? `http://localhost:${port}/` : (await serveByHand(labs, port)).url;
  const url = site + nameByHandPage(lab);
  const advice = (await openInBrowser(url)) ? '' : '. Open it in a browser.';
  console.log(`The board is ${isServing ? 'already running ' : ''}at ${url}${advice}`);
  if (isServing) return 0;
  console.log(`It follows your saves in labs/${lab.folder}/. Press Ctrl-C to stop.`);
  return new Promise(() => {});
}

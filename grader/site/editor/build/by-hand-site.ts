/** The small site behind `npm run play lab3 -- --by-hand`: a board for the files in `labs/`. */
import { readStepRecord } from '../../../practice/saved/step-record.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { readSource } from '../../course.ts';
import { html } from '../../html.ts';
import { EDITOR_POLICY } from '../../page-layout.ts';
import { serveSite, type SiteServer } from '../../serve-site.ts';
import type { DiskWork } from '../board/board-host.ts';
import { nameLab } from '../text/commands.ts';
import { buildByHandScript } from './editor-assets.ts';
import { createLazyEditorFiles } from './editor-files.ts';
import { readLab, readOwnFiles } from './read-editor-data.ts';

export const nameByHandPage = ({ id }: Lab): string => `${id}.html`;

const renderPage = ({ id, folder }: Lab): string =>
  html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${EDITOR_POLICY}" />
        <meta name="viewport" content="width=device-width" />
        <title>Break your ${nameLab(id)} · Partial Failure</title>
        <link rel="icon" href="assets/icon.svg" />
        <link rel="stylesheet" href="assets/board.css" />
        <script defer src="assets/by-hand.js"></script>
      </head>
      <body data-lab="${id}">
        <header>
          <h1>Break it: your ${nameLab(id)}</h1>
          <p>Runs the files in labs/${folder}/, and replays your moves when you save one.</p>
          <p id="offline" role="alert" hidden>
            Your saves are no longer followed. Run npm run play ${id} -- --by-hand again.
          </p>
        </header>
      </body>
    </html>`.text;

function writeWorkScript(lab: Lab): string {
  const { skeletons } = readLab(lab);
  const work: DiskWork = {
    steps: lab.parts.flatMap(({ steps }) => steps.map(({ id, title }) => ({ id, title }))),
    files: { ...skeletons, ...Object.fromEntries([lab, ...lab.lower].flatMap(readOwnFiles)) },
    passed: [...readStepRecord(lab.id).keys()],
  };
  return `document.currentScript.exported = ${JSON.stringify(work)};`;
}

/** Serves a page for each of these labs. The student's files are read anew for each request. */
export function serveByHand(labs: readonly Lab[], port: number): Promise<SiteServer> {
  const files = new Map(labs.map((lab) => [nameByHandPage(lab), renderPage(lab)]));
  files.set('assets/icon.svg', readSource('grader/site/page/icon.svg'));
  const findEditorFile = createLazyEditorFiles(labs);
  return serveSite(files, port, async (name) => {
    const lab = labs.find(({ id }) => name === `assets/work-${id}.js`);
    if (lab) return writeWorkScript(lab);
    return name === 'assets/by-hand.js' ? buildByHandScript() : findEditorFile(name);
  });
}

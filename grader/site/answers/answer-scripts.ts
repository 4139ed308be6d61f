/**
 * Builds the files in `assets/answers/`: one for each answer, one for each version of a file, and
 * the editor's copy of the programs. They are scripts, because a page opened from `file:` can't
 * fetch anything else.
 */
import {
  describeHiddenImports,
  listDiffBlocks,
  listShownHunks,
} from '../../programs/answers/answer-page.ts';
import { buildPrograms, type Answer, type ProgramFiles } from '../../programs/answers/answers.ts';
import { buildAnswerFiles, nameAnswer } from '../../programs/answers/find-answer.ts';
import type { Lab } from '../../kit/manifest.ts';
import type { SitePage } from '../course.ts';
import { copyToken } from '../edit-tokens.ts';
import type { AnswerPrograms, PackedProgram } from './answer-programs.ts';
import { highlightLines } from '../highlight-code.ts';
import { html, type Html } from '../html.ts';
import type { SiteLinks } from '../links.ts';
import { parsePage } from '../../publish/markdown.ts';
import { renderMarkdown, type PageLinks } from '../render-markdown.ts';
import { findLabPage } from '../step-url.ts';
import { describeTopic, renderAnswerFold } from './answer-offer.ts';
import { renderHunk, renderWholeFile } from './render-listing.ts';

export const ANSWER_ASSETS = 'assets/answers';

/** The highlighted lines of each file, with the name of the script that shows them. */
type Versions = ReadonlyMap<string, { readonly lines: readonly Html[]; readonly script?: string }>;

/** Omits the title, which the fold replaces, and anchors, which would repeat within a page. */
function renderProse(markdown: string, links: PageLinks): Html {
  const tokens = parsePage(markdown.replace(/^# .*/, '')).tokens.map((token) =>
    token.tag === 'h2' ? copyToken(token, { tag: 'h3' }) : token,
  );
  return renderMarkdown({ tokens, headings: new Map() }, links);
}

function renderPieces(
  { page }: Answer,
  before: Versions,
  after: Versions,
  links: PageLinks,
): Html[] {
  return page.flatMap((piece) => {
    if (typeof piece === 'string') return renderProse(piece, links);
    const { file } = piece;
    const change = {
      file,
      before: before.get(file)?.lines ?? [],
      after: after.get(file)?.lines ?? [],
      hunks: listDiffBlocks(page).flatMap((block) => (block.file === file ? block.hunks : [])),
    };
    return listShownHunks(piece).map((hunk) => renderHunk(hunk, change));
  });
}

/** Offers to continue from an answer. The editor puts its button in `data-continue`. */
function renderContinuation(lab: Lab, answer: Answer, editor: SitePage | undefined): Html {
  const { independent } = answer.part;
  const loss = independent
    ? `your files for part ${answer.id}`
    : 'your files for this lab, including any work on later steps,';
  const href = `${editor?.file}#answer-${answer.steps[0]}`;
  const link = html`<a href="${href}">Continue from this answer in the editor</a>, or`;
  return html`<section class="continue">
    <h3>Still stuck?</h3>
    <p>You can replace ${loss} with this answer’s code. Your own work is backed up first.</p>
    <p data-continue="${answer.id}">
      ${editor ? link : 'To do that,'} run
      <code>npm run reset ${nameAnswer(lab, answer)} -- --answer</code>.
    </p>
  </section>`;
}

function packPrograms(
  lab: Lab,
  answers: readonly Answer[],
  programs: readonly ProgramFiles[],
): AnswerPrograms {
  const texts = [...new Set(programs.flatMap((program) => [...program.values()]))];
  const pack = (program: ProgramFiles): PackedProgram =>
    Object.fromEntries([...program].map(([file, text]) => [file, texts.indexOf(text)]));
  const files = answers.map((answer) => [answer.id, pack(buildAnswerFiles(lab, answer))] as const);
  return { texts, programs: programs.map(pack), answers: Object.fromEntries(files) };
}

/** Offers the files that differ from the skeleton. */
function renderFileFolds(lab: Lab, answer: Answer, after: Versions): Html {
  const { independent } = answer.part;
  const shown = independent ? buildAnswerFiles(lab, answer) : after;
  const folds = [...after].flatMap(([file, { script }]) =>
    script === undefined || !shown.has(file)
      ? []
      : renderAnswerFold(script, html`Show all of <code>${file}</code>`),
  );
  const reason = html`<p>
    If your code already does all this, the bug may be in an earlier step. These are the files that
    the answers have changed so far.
  </p>`;
  const imports = describeHiddenImports(answer.page);
  return html`<h3>The whole files after ${describeTopic(answer)}</h3>
    ${independent ? undefined : reason}
    ${imports === undefined ? undefined : html`<p>${imports}</p>`} ${folds}`;
}

/** Returns the scripts for the answers that a page offers, keyed by path within the site. */
export function createAnswerScripts(
  { lab, answers = [] }: SitePage,
  links: SiteLinks,
): Map<string, string> {
  const scripts = new Map<string, string>();
  if (!lab || answers.length === 0) return scripts;
  const addScript = (name: string, exported: string | AnswerPrograms): void => {
    const script = `document.currentScript.exported = ${JSON.stringify(exported)};`;
    scripts.set(`${ANSWER_ASSETS}/${name}.js`, script);
  };
  const editor = findLabPage(links.pages, lab.id, 'editor');
  const programs = buildPrograms(lab, [...answers]);
  if (editor) addScript(`${lab.id}-programs`, packPrograms(lab, answers, programs));
  let before: Versions = new Map(
    [...(programs[0] ?? [])].map(([file, text]) => [file, { lines: highlightLines(text) }]),
  );
  for (const [index, answer] of answers.entries()) {
    const name = nameAnswer(lab, answer);
    const after = new Map(before);
    for (const [file, text] of programs[index + 1] ?? []) {
      if (text === programs[index]?.get(file)) continue;
      const version = { lines: highlightLines(text), script: `${name}-${file}` };
      after.set(file, version);
      addScript(version.script, renderWholeFile(file, version.lines).text);
    }
    const pieces = renderPieces(answer, before, after, links.of(answer));
    const continuation = renderContinuation(lab, answer, editor);
    addScript(name, html`${pieces} ${continuation} ${renderFileFolds(lab, answer, after)}`.text);
    before = after;
  }
  return scripts;
}

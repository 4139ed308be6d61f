/** Turns the terminal commands in notes and assignments into links to site pages. */
import type { SitePage } from './course.ts';
import { copyToken, createRawHtml, editInlineTokens } from './edit-tokens.ts';
import { linkGlossary } from './glossary-links.ts';
import { html, type Html } from './html.ts';
import type { Token } from '../publish/markdown.ts';
import { findRecordedRun, namePlay, type PlayUrls } from './play-urls.ts';
import { findLabPage, findStepUrl } from './step-url.ts';

/** The pages and figures that a terminal command can be linked to. */
export type LinkTargets = { readonly pages: readonly SitePage[]; readonly plays: PlayUrls };

const NEEDS_TERMINAL = html` <small class="terminal">needs a terminal</small>`;

export const isNowDo = ({ type, content }: Token): boolean =>
  type === 'inline' && /^→ \**Now do/.test(content);

const isCommandBlock = ({ type, info, content }: Token): boolean =>
  type === 'fence' && info === '' && /^(npm|npx|git) /m.test(content);

/** Lists the `npm run` commands in a code block, without their trailing descriptions. */
export const listCommands = (token: Token): string[] =>
  isCommandBlock(token) ? (token.content.match(/^npm run( \S+)+/gm) ?? []) : [];

/**
 * Returns the name of the play (demo) that a command runs. Returns undefined for any other command,
 * or if it uses flags that the site's figures don't support.
 */
export function findPlay(command: string): string | undefined {
  const [, run] = /^npm run play (lab\d(?: -- --story \S+)?)$/.exec(command) ?? [];
  return run && namePlay(run);
}

/** Returns the URL of the page that is equivalent to a command, if there is one. */
function findCommandUrl(command: string, { pages, plays }: LinkTargets): string | undefined {
  const [, name, word = '', flags] = /^npm run (\S+) ?(\S*)( .*)?$/.exec(command) ?? [];
  if (name === 'play') return plays.get(findPlay(command) ?? '');
  if (name !== 'grade' || flags !== undefined) return undefined;
  const [, lab, step] = /^(lab\d)([a-z]\d?)?$/.exec(word) ?? [];
  const editor = findLabPage(pages, lab, 'editor');
  return editor && step ? findStepUrl(pages, lab, step.toUpperCase()) : editor?.file;
}

const findRules = (
  command: string,
  { lab }: SitePage,
  { pages }: LinkTargets,
): string | undefined =>
  command.startsWith('npm run explain') ? findLabPage(pages, lab?.id, 'rules')?.file : undefined;

/**
 * Links inline commands to their equivalent pages. Labels a paragraph "needs a terminal" if one of
 * its commands has no such page, or if it asks the reader to edit a play's source file.
 */
function linkCommands(tokens: readonly Token[], page: SitePage, targets: LinkTargets): Token[] {
  const needTerminal = new Set<string>();
  const linked = editInlineTokens(tokens, (word, _, text) => {
    if (word.type !== 'code_inline') return undefined;
    const href = findCommandUrl(word.content, targets) ?? findRules(word.content, page, targets);
    if (href !== undefined)
      return [createRawHtml(word, html`<a href="${href}"><code>${word.content}</code></a>`)];
    const isEdit = /\bplays\/\S+\.ts$/.test(word.content) && ASKS_FOR_EDIT.test(text.content);
    if (isEdit || /^npm run (?!notes$)\w/.test(word.content)) needTerminal.add(text.content);
    return undefined;
  });
  return linked.map((text) => {
    if (!text.children || !needTerminal.has(text.content)) return text;
    return copyToken(text, { children: [...text.children, createRawHtml(text, NEEDS_TERMINAL)] });
  });
}

const ASKS_FOR_EDIT = /Now do|Predict, then run|\b(change|edit|open|set|give|replace)\b/i;

/** Lists the plays that have a figure between token `from` and the next heading. */
function listFollowingPlays(tokens: readonly Token[], from: number): string[] {
  const end = tokens.findIndex(({ type }, index) => index > from && type === 'heading_open');
  const runs = tokens
    .slice(from, end < 0 ? undefined : end)
    .map(({ info }) => findRecordedRun(info));
  return runs.flatMap((run) => (run === undefined ? [] : namePlay(run)));
}

function renderCommandLink(command: string, href: string): Html {
  const play = findPlay(command)?.split(' ')[1] ?? '';
  const words = command.startsWith('npm run play')
    ? `Watch the example run ${play}`
    : 'Grade it in the editor';
  return html`<a href="${href}">${words}</a>`;
}

/**
 * Removes each command block whose runs all appear as figures later in the section. Other command
 * blocks get links to the equivalent pages, or a "needs a terminal" label.
 */
function replaceBlocks(tokens: readonly Token[], targets: LinkTargets): Token[] {
  return tokens.flatMap((token, index) => {
    if (!isCommandBlock(token)) return token;
    const lines = token.content.trim().split('\n');
    const following = listFollowingPlays(tokens, index);
    // A figure's caption already shows its command, which makes the block redundant.
    const isFollowing = (line: string): boolean =>
      following.some((play) => targets.plays.get(play) === (findCommandUrl(line, targets) ?? ''));
    if (lines.every(isFollowing)) return [];
    const ways = lines.flatMap((line) => {
      const href = findCommandUrl(line, targets);
      return href === undefined ? [] : renderCommandLink(line, href);
    });
    const label =
      ways.length === lines.length
        ? html`<p class="ways">${ways} <span>Or, in a terminal:</span></p>`
        : html`<p class="ways">${NEEDS_TERMINAL}</p>`;
    return [createRawHtml(token, label), token];
  });
}

/** Adapts a note or an assignment for readers without a terminal, and links glossary terms. */
export function adaptForBrowser(
  tokens: readonly Token[],
  page: SitePage,
  targets: LinkTargets,
): Token[] {
  const linked = linkCommands(tokens, page, targets);
  return linkGlossary(replaceBlocks(linked, targets), targets.pages);
}

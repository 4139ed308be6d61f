/** The notes are written for a terminal. Here their steps and commands become links. */
import type { SitePage } from './course.ts';
import { copyToken, createFinished, editWords, isInside, replaceMatches } from './edit-tokens.ts';
import { linkGlossary } from './glossary-links.ts';
import { html, type Html } from './html.ts';
import type { Token } from './markdown.ts';
import { findRecordedRun, namePlay, type PlayAddresses } from './play-addresses.ts';
import { findLabPage, findStepAddress } from './step-address.ts';

/** What the site has in the place of a terminal. */
export type SitePlaces = { readonly pages: readonly SitePage[]; readonly plays: PlayAddresses };

const NEEDS_TERMINAL = html` <small class="terminal">needs a terminal</small>`;

export const isNowDo = ({ type, content }: Token): boolean =>
  type === 'inline' && /^→ \**Now do/.test(content);

const isCommandBlock = ({ type, info, content }: Token): boolean =>
  type === 'fence' && info === '' && /^(npm|npx|git) /m.test(content);

/** The commands of a block, without the remarks beside them. */
export const listCommands = (token: Token): string[] =>
  isCommandBlock(token) ? (token.content.match(/^npm run( \S+)+/gm) ?? []) : [];

/** The play that a command shows, unless the command asks for more than a figure does. */
export function findPlay(command: string): string | undefined {
  const [, run] = /^npm run play (lab\d(?: -- --story \S+)?)$/.exec(command) ?? [];
  return run && namePlay(run);
}

/** The page that does what a command does. */
function findAddress(command: string, { pages, plays }: SitePlaces): string | undefined {
  const [, name, word = '', flags] = /^npm run (\S+) ?(\S*)( .*)?$/.exec(command) ?? [];
  if (name === 'play') return plays.get(findPlay(command) ?? '');
  if (name !== 'grade' || flags !== undefined) return undefined;
  const [, lab, step] = /^(lab\d)([a-z]\d?)?$/.exec(word) ?? [];
  const editor = findLabPage(pages, lab, 'editor');
  return editor && step ? findStepAddress(pages, lab, step.toUpperCase()) : editor?.file;
}

const findRules = (command: string, { lab }: SitePage, { pages }: SitePlaces): string | undefined =>
  command.startsWith('npm run explain') ? findLabPage(pages, lab?.id, 'rules')?.file : undefined;

/** "Now do A1" opens that step. */
const linkSteps = (tokens: readonly Token[], { lab }: SitePage, { pages }: SitePlaces): Token[] =>
  editWords(tokens, (word, before, text) => {
    if (word.type !== 'text' || !isNowDo(text) || !isInside(before, 'strong')) return undefined;
    return replaceMatches(word, /(Now do )?\b((step )?[A-Z]\d|part [A-Z])\b/g, (match) => {
      const href = findStepAddress(pages, lab?.id, match.split(' ').at(-1) ?? '');
      return href === undefined ? undefined : html`<a href="${href}">${match}</a>`;
    });
  });

/** A command in a text leads to its page. If it has none, or edits a play, it needs a terminal. */
function linkCommands(tokens: readonly Token[], page: SitePage, places: SitePlaces): Token[] {
  const needTerminal = new Set<string>();
  const linked = editWords(tokens, (word, _, text) => {
    if (word.type !== 'code_inline') return undefined;
    const href = findAddress(word.content, places) ?? findRules(word.content, page, places);
    if (href !== undefined)
      return [createFinished(word, html`<a href="${href}"><code>${word.content}</code></a>`)];
    const isEdit = /\bplays\/\S+\.ts$/.test(word.content) && ASKS_FOR_EDIT.test(text.content);
    if (isEdit || /^npm run (?!notes$)\w/.test(word.content)) needTerminal.add(text.content);
    return undefined;
  });
  return linked.map((text) => {
    if (!text.children || !needTerminal.has(text.content)) return text;
    return copyToken(text, { children: [...text.children, createFinished(text, NEEDS_TERMINAL)] });
  });
}

const ASKS_FOR_EDIT = /Now do|Predict, then run|\b(change|edit|open|set|give|replace)\b/i;

/** The plays whose figures come before the next heading. */
function listFollowingPlays(tokens: readonly Token[], from: number): string[] {
  const end = tokens.findIndex(({ type }, index) => index > from && type === 'heading_open');
  const runs = tokens
    .slice(from, end < 0 ? undefined : end)
    .map(({ info }) => findRecordedRun(info));
  return runs.flatMap((run) => (run === undefined ? [] : namePlay(run)));
}

function renderWay(command: string, href: string): Html {
  const play = findPlay(command)?.split(' ')[1] ?? '';
  const words = command.startsWith('npm run play')
    ? `Watch the example run ${play}`
    : 'Grade it in the editor';
  return html`<a href="${href}">${words}</a>`;
}

/** A block of commands gives way to its figures, or leads to its pages, or names the terminal. */
function replaceBlocks(tokens: readonly Token[], places: SitePlaces): Token[] {
  return tokens.flatMap((token, index) => {
    if (!isCommandBlock(token)) return token;
    const lines = token.content.trim().split('\n');
    const following = listFollowingPlays(tokens, index);
    // Each figure names its command itself.
    const isFollowing = (line: string): boolean =>
      following.some((play) => places.plays.get(play) === (findAddress(line, places) ?? ''));
    if (lines.every(isFollowing)) return [];
    const ways = lines.flatMap((line) => {
      const href = findAddress(line, places);
      return href === undefined ? [] : renderWay(line, href);
    });
    const label =
      ways.length === lines.length
        ? html`<p class="ways">${ways} <span>Or, in a terminal:</span></p>`
        : html`<p class="ways">${NEEDS_TERMINAL}</p>`;
    return [createFinished(token, label), token];
  });
}

/** The text of a note or an assignment, for a reader who may have no terminal. */
export function leadThroughSite(
  tokens: readonly Token[],
  page: SitePage,
  places: SitePlaces,
): Token[] {
  const linked = linkCommands(linkSteps(tokens, page, places), page, places);
  return linkGlossary(replaceBlocks(linked, places), places.pages);
}

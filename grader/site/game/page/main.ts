/** The game's entry point. The game page offers every level, and the front page only the first. */
import { button, html } from '../../../viewer/page/dom.ts';
import { SafeStorage } from '../../storage/safe-storage.ts';
import { GAME_PAGE, type Level } from '../level.ts';
import { LEVELS } from '../levels.ts';
import { formatGameLink, parseGameLink } from '../run/game-link.ts';
import { NEW_GAME, type Game } from '../run/game.ts';
import { findOpponent, type Programs } from '../run/opponents.ts';
import { LevelView } from './level-view.ts';

const storage = new SafeStorage(() => localStorage);

function markLevels(current: Level): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.levels a')) {
    const { level: id = '', name = '' } = link.dataset;
    const isWon = storage.get(`won:${id}`) !== undefined;
    link.classList.toggle('won', isWon);
    link.ariaLabel = isWon ? `${name}, won` : name;
    link.ariaCurrent = id === current.id ? 'true' : null;
  }
}

/** @param ids the IDs of the levels that are available on this site */
export function openGame(release: string, ids: readonly string[], programs: Programs): void {
  const element = document.querySelector<HTMLElement>('.game');
  const levels = LEVELS.filter(({ id }) => ids.includes(id));
  const [first] = levels;
  if (!element || !first) return;
  const isWhole = document.querySelector('.levels') !== null;
  const findLevel = (id: string | undefined) => levels.find((one) => one.id === id);
  const createLink = (level: Level, game: Game): string =>
    new URL(GAME_PAGE + formatGameLink(level.id, release, game), location.href).href;
  const view = new LevelView(element, {
    levels,
    programs,
    createLink,
    onWin(level) {
      storage.set(`won:${level.id}`, 'yes');
      markLevels(level);
    },
    onChange(level, game) {
      if (isWhole) history.replaceState({ isOwnGame: true }, '', createLink(level, game));
    },
  });
  if (!isWhole) return view.open(first, NEW_GAME);

  const notice = html('p', { class: 'notice', role: 'alert', hidden: true });
  const dismiss = button('OK', () => (notice.hidden = true));
  element.before(notice);
  function openLink(): void {
    const link = parseGameLink(location.hash, (id) => {
      const level = findLevel(id);
      return level && findOpponent(level, programs).lab;
    });
    const unwon = levels.find(({ id }) => storage.get(`won:${id}`) === undefined);
    const level = findLevel(link.level) ?? unwon ?? (first as Level);
    const isForeign = link.release !== undefined && link.release !== release;
    const text = isForeign
      ? `This game was recorded in version ${link.release} and may play differently in ${release}.`
      : link.problem && `${link.problem} You can play this level from the start.`;
    notice.hidden = text === undefined;
    notice.replaceChildren(text ?? '', ' ', dismiss);
    markLevels(level);
    // Resume the player's own game after a reload, but don't credit them with a shared one.
    const { isOwnGame = false } = (history.state ?? {}) as { isOwnGame?: boolean };
    const isShared = !isOwnGame && link.game.now > 0;
    view.open(level, link.game, isShared ? 'shared' : undefined);
  }
  // Ignore the "Skip to content" link, which also changes the fragment.
  addEventListener('hashchange', () => location.hash !== '#text' && openLink());
  openLink();
}

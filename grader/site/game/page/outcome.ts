/** Renders a level's progress checklist, hint and final result. */
import { button, html, unseen } from '../../../viewer/page/dom.ts';
import { createLinkButton } from '../../figures/page/link-button.ts';
import { FLIGHT_MS } from '../../figures/page/ring.ts';
import { LAB_OF, type Level, type Step } from '../level.ts';
import { readSolution } from '../run/game-link.ts';
import type { Opponent, Position, Verdict } from '../run/play-game.ts';

/** Creates the checklist. Upcoming steps show only a number, to avoid spoiling the solution. */
export const createSteps = (
  steps: readonly Step[],
  done: number,
  isCurrentShown: boolean,
): HTMLElement[] =>
  steps.map(({ text }, i) => {
    if (i < done) return html('li', { class: 'met' }, text, unseen(' (done)'));
    const isShown = i === done && isCurrentShown;
    return html('li', { 'aria-current': i === done && 'step' }, isShown ? text : `Step ${i + 1}`);
  });

export const createLabLink = ({ system }: Level): HTMLElement =>
  html(
    'a',
    { href: `${LAB_OF[system]}.html` },
    `Build it yourself in Lab ${LAB_OF[system].slice(3)}.`,
  );

/** Creates the hint shown when the player has triggered the bug but hasn't caused damage yet. */
export function createHint({ hint, harm }: Position, { rules }: Opponent): (Node | string)[] {
  const rule = rules.find(({ id }) => id === hint?.rule);
  if (!hint || !rule || harm) return [];
  const head = html('b', {}, `You triggered the bug. `);
  return [
    head,
    `${hint.node} broke a rule: `,
    html('q', {}, rule.sentence.replaceAll('`', '')),
    ' No damage yet: now exploit it.',
  ];
}

export type Ending = {
  /** The winning violation, or undefined if the correct program survived the moves. */
  readonly harm: (Verdict & { readonly headline: string }) | undefined;
  readonly moves: number;
  readonly isOwn: boolean;
  readonly link: string;
  readonly nextLink: string | undefined;
  compare(): void;
  retry(): void;
};

export function createOutcome(level: Level, ending: Ending): HTMLElement[] {
  const { harm, moves, isOwn, link, nextLink, compare, retry } = ending;
  const best = readSolution(level).moves.length;
  const better = harm && best > 0 && best < moves ? `; possible in ${best}` : '';
  const count = `${moves} move${moves === 1 ? '' : 's'}${better}`;
  const title = harm ? (isOwn ? 'You broke it!' : 'Broken!') : 'The correct program survives.';
  const note = html('a', { href: `${level.note[0]}.html#${level.note[1]}` }, 'Read the note.');
  return [
    html('p', { class: 'verdict' }, html('strong', {}, title), ' ', html('small', {}, count)),
    html(
      'p',
      { title: harm?.text },
      html('b', {}, harm?.headline ?? 'The same moves are now harmless.'),
      ` ${level.lesson} `,
      note,
      ' ',
      createLabLink(level),
    ),
    html(
      'p',
      { class: 'actions' },
      ...(nextLink ? [html('a', { class: 'onward', href: nextLink }, 'Next level')] : []),
      ...(harm ? [button('Same moves, correct program', compare)] : []),
      harm && isOwn ? createLinkButton(link) : button('Play it yourself', retry),
    ),
  ];
}

/** Plays a confetti animation over the diagram. */
export function celebrate(ring: HTMLElement): void {
  for (let i = 0; i < 48; i++) {
    const shard = html('i', { class: `shard hue${i % 6}` });
    const [angle, reach] = [i * 2.4, 70 + ((i * 37) % 110)];
    const translate = ['0 0', `${Math.cos(angle) * reach}px ${Math.sin(angle) * reach}px`];
    const timing = { duration: 1100, delay: FLIGHT_MS, easing: 'cubic-bezier(0.1, 0.8, 0.3, 1)' };
    ring.append(shard);
    const frames = { translate, rotate: ['0deg', `${i * 40}deg`], opacity: [1, 1, 1, 0] };
    shard.animate(frames, timing).onfinish = () => shard.remove();
  }
}

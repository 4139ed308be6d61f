/** Builds the assets of the figures and the game: up front for a static site, or on demand. */
import { LABS } from '../labs/index.ts';
import {
  buildLabFigures,
  buildSharedFigureAssets,
  refuse,
  type Assets,
  type FigureOptions,
} from './figures/build.ts';
import { describeSourceFailure } from './figures/describe-source-failure.ts';
import { buildGame } from './game/build.ts';

const tryBuildingGame = ({ onProblem = refuse }: FigureOptions): Promise<Assets> =>
  buildGame().catch((error: unknown) => {
    onProblem(`The game can't be built. ${describeSourceFailure(error)}`);
    return {};
  });

/**
 * Builds the assets for the interactive figures and the game, keyed by path within the site.
 * @throws UsageError for an error in a source file, unless `onProblem` is set
 */
export async function createFigureFiles(
  options: FigureOptions,
): Promise<ReadonlyMap<string, string>> {
  const groups = [await buildSharedFigureAssets()];
  for (const lab of LABS) groups.push(await buildLabFigures(lab, options));
  groups.push(await tryBuildingGame(options));
  const files = groups.flatMap((assets) => Object.entries(assets));
  return new Map(files.map(([name, text]) => [`assets/${name}`, text]));
}

/**
 * Builds each group of assets when a page first asks for one of them. All the figures together take
 * longer to build than all the pages, and a page should wait only for what it shows.
 */
export class LazyFigureFiles {
  readonly #options: FigureOptions;
  readonly #labs = new Map<string, Promise<Assets>>();
  #shared: Promise<Assets> | undefined;
  #game: Promise<Assets> | undefined;

  constructor(onProblem: Required<FigureOptions>['onProblem']) {
    this.#options = { own: true, onProblem };
  }

  /** Discards the scripts that contain the student's code and plays. */
  forgetLabs(): void {
    this.#labs.clear();
  }

  /** @param file a path within the site */
  async find(file: string): Promise<string | undefined> {
    const name = file.replace(/^assets\//, '');
    const lab = LABS.find(({ id }) => [`figures-${id}.js`, `engine-${id}.js`].includes(name));
    if (lab) {
      const build = () => buildLabFigures(lab, this.#options);
      return (await this.#labs.getOrInsertComputed(lab.id, build))[name];
    }
    if (name.startsWith('figures'))
      return (await (this.#shared ??= buildSharedFigureAssets()))[name];
    if (!/^(break-it|first-level)\./.test(name)) return undefined;
    const asset = (await (this.#game ??= tryBuildingGame(this.#options)))[name];
    // If the game couldn't be built, the next request tries again.
    if (asset === undefined) this.#game = undefined;
    return asset;
  }
}

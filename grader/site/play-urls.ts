/** Finds the URL of each play's interactive figure in the notes. */
import type { SitePage } from './course.ts';
import { parseRunName } from './figures/run/recorded-run.ts';
import { NO_CHANGES } from './figures/run/run-changes.ts';
import { formatLink } from './figures/run/run-link.ts';
import { loadPlays } from '../programs/plays.ts';
import { LABS } from '../labs/index.ts';

/** URLs with keys such as `lab1 lost-reply`. A bare lab ID maps to the lab's first play. */
export type PlayUrls = ReadonlyMap<string, string>;

/** Converts `npm run play` arguments, such as `lab1 -- --story lost-reply`, to a lookup key. */
export function namePlay(run: string): string {
  const { lab, story } = parseRunName(run);
  return story === undefined ? lab : `${lab} ${story}`;
}

/** Extracts the `run="…"` attribute from a code fence's info string. */
export const findRecordedRun = (info: string): string | undefined =>
  /\brun="([^"]*)"/.exec(info)?.[1];

export async function findPlayUrls(pages: readonly SitePage[]): Promise<PlayUrls> {
  const runs = pages.flatMap(({ file, text }) =>
    (text?.fences ?? []).map(({ info }) => ({
      file,
      ...parseRunName(findRecordedRun(info) ?? ''),
    })),
  );
  const addresses = new Map<string, string>();
  for (const lab of LABS) {
    // Students edit the plays. Building the lab's figures reports any error in them.
    const [first] = await loadPlays(lab).catch(() => []);
    // Iterate in reverse, so that the first note wins if several show the same play.
    for (const run of runs.filter((one) => one.lab === lab.id).toReversed()) {
      const story = run.story ?? first?.id ?? '';
      const href = run.file + formatLink({ lab: lab.id, story, changes: NO_CHANGES });
      addresses.set(`${lab.id} ${story}`, href);
      if (story === first?.id) addresses.set(lab.id, href);
    }
  }
  return addresses;
}

/** What Node tells the editor about the course. */
import type { KnownMistake } from '../../engine/grading/similar-mistakes.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Texts by their paths in the course, such as `labs/lab1-rpc/client.ts`. */
export type Files = Readonly<Record<string, string>>;

/** The parts have no `steps` unless this is the open lab or one that it depends on. */
export type EditorLab = Pick<Lab, 'id' | 'folder' | 'title' | 'parts'> & {
  /** The files that a student writes, as they begin. */
  readonly skeletons: Files;
  /** What stamps hash in place of each untouched skeleton, so that passes survive an update. */
  readonly stableSkeletons?: Files | undefined;
  /** `hashText` of each text that a release shipped for a skeleton or a given file. */
  readonly released?: readonly number[];
  /** Their texts are empty, unless this is the open lab, or one below it. */
  readonly given: Files;
  /** The ids of the labs that it stands on. */
  readonly lower: readonly string[];
  /** For the hint about programs that fail alike; only the open lab has them. */
  readonly mistakes?: readonly KnownMistake[];
};

export type EditorData = {
  readonly labs: readonly EditorLab[];
  /** Files of the harness that a student reads. */
  readonly harness: Files;
  /** The titles of the site's pages and where they are, by their sources: `notes/08-….md`. */
  readonly pages: Readonly<Record<string, { readonly title: string; readonly file: string }>>;
  /** The note that shows a play, by `lab1 lost-reply`. */
  readonly plays: Readonly<Record<string, string>>;
  /** Only under `npm run notes`: what the student has written in the folders of the labs. */
  readonly onDisk?: Files;
};

/** Types for the course data that the site build passes to the editor. */
import type { KnownMistake } from '../../practice/progress/similar-mistakes.ts';
import type { Lab } from '../../kit/manifest.ts';

/** File contents, keyed by repository path, such as `labs/lab1-rpc/client.ts`. */
export type Files = Readonly<Record<string, string>>;

/** A lab's outline and files. `parts` is empty except for the open lab. */
export type EditorLab = Pick<Lab, 'id' | 'folder' | 'title' | 'parts'> & {
  /** The starter code for the files that the student writes. */
  readonly skeletons: Files;
  /**
   * The text to hash in place of each unedited skeleton. It is the same in every release, so a
   * course update doesn't invalidate saved results.
   */
  readonly stableSkeletons?: Files | undefined;
  /** The `hashText` hashes of all released versions of the skeletons and given files. */
  readonly released?: readonly number[];
  /** The read-only files. Their contents are empty except for the open lab and its dependencies. */
  readonly given: Files;
  /** The IDs of the labs that this one depends on. */
  readonly lower: readonly string[];
  /** Known bugs, which a hint lists if they cause a similar failure. Set only for the open lab. */
  readonly mistakes?: readonly KnownMistake[];
  /** The heading of each `FILE#ANCHOR` that a report can link to. Set only for the open lab. */
  readonly headings?: Readonly<Record<string, string>>;
};

export type EditorData = {
  readonly labs: readonly EditorLab[];
  /** Harness files that students can view in the editor. */
  readonly harness: Files;
  /** Each page's title and URL, keyed by its source file, such as `notes/glossary.md`. */
  readonly pages: Readonly<Record<string, { readonly title: string; readonly file: string }>>;
  /** The URL of each play's figure in the notes, with keys such as `lab1 lost-reply`. */
  readonly plays: Readonly<Record<string, string>>;
  /** The student's source files in `labs/`. Set only when `npm run notes` serves the site. */
  readonly onDisk?: Files;
};

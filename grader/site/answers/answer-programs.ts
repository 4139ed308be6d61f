/** Each file's index in `AnswerPrograms.texts`, keyed by its name within the lab. */
export type PackedProgram = Readonly<Record<string, number>>;

/** The code of a lab's worked answers. It's downloaded when a student continues from one. */
export type AnswerPrograms = {
  /** Every version of every file. */
  readonly texts: readonly string[];
  /** The skeletons, and then the program after each answer. */
  readonly programs: readonly PackedProgram[];
  /** The files that each answer puts in place, keyed by its step or part. */
  readonly answers: Readonly<Record<string, PackedProgram>>;
};

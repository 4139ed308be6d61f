/** The options of `init`, which packs the course for students. Only a packed course has them. */
export type Handout = {
  /** The IDs of the labs that students receive. */
  readonly labs: readonly string[];
  /** Whether the source of the reference solutions is included. */
  readonly hasSolutions: boolean;
};

// `init` rewrites the next line when it packs the course.
export const HANDOUT = undefined as Handout | undefined;

/** Whether students get this lab. Other labs are packed too, since labs depend on each other. */
export const isInStudentCopy = ({ id }: { readonly id: string }): boolean =>
  HANDOUT?.labs.includes(id) ?? true;

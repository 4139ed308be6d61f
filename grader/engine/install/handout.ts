/** The options with which `init` packaged this copy of the course for students. */
export type Handout = {
  /** The IDs of the labs that students receive. */
  readonly labs: readonly string[];
  /** Whether the source of the reference solutions is included. */
  readonly hasSolutions: boolean;
};

// Undefined in the course's repository. `init` rewrites the next line in the students' copy.
export const HANDOUT = undefined as Handout | undefined;

/** Whether students get this lab. The package has the other labs too, as dependencies. */
export const isInStudentCopy = ({ id }: { readonly id: string }): boolean =>
  HANDOUT?.labs.includes(id) ?? true;

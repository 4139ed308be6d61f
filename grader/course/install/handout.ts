/** A suite that is packed in `suites/NAME`. */
export type PackedSuite = {
  readonly name: string;
  readonly lab: string;
  /**
   * A summary of the suite, which is all that the `progress` command needs. Set only if this is the
   * lab's default suite.
   */
  readonly outline?: {
    readonly parts: readonly { readonly scenarios: string[]; readonly points: number }[];
    readonly ungradedSteps: readonly string[];
  };
};

/** The options with which `init` packaged this copy of the course for students. */
export type Handout = {
  /** The IDs of the labs that students receive. */
  readonly labs: readonly string[];
  /** Whether the source of the reference solutions is included. */
  readonly hasSolutions: boolean;
  /** The IDs of the added labs whose solutions are left out even so. */
  readonly secretLabs: readonly string[];
  readonly suites: readonly PackedSuite[];
};

/** No handout includes this page. */
export const EXAM_ANSWERS = 'docs/instructors/exam-answers.md';

// Undefined in the course's repository. `init` rewrites the next line in the students' copy.
export const HANDOUT = undefined as Handout | undefined;

/** Whether this lab is assigned to students. Other labs are packaged only as dependencies. */
export const isInStudentCopy = ({ id }: { readonly id: string }): boolean =>
  HANDOUT?.labs.includes(id) ?? true;

/** Returns this lab's default test suite in the students' copy, if any. */
export const findDefaultSuite = ({ id }: { readonly id: string }): PackedSuite | undefined =>
  HANDOUT?.suites.find(({ lab, outline }) => lab === id && outline);

/**
 * One sandbox defense, with the source text that implements it. The grader has no switches to
 * disable defenses, so the control tests build a grader from edited source.
 */
export type Defence = {
  readonly what: string;
  readonly file: string;
  /** Text that occurs once in the file. Replacing it with `without` removes the defense. */
  readonly line: string;
  readonly without: string;
};

export const defence = (what: string, file: string, line: string, without: string): Defence => ({
  what,
  file,
  line,
  without,
});

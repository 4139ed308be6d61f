/** The command that makes the lab files in a clone the course's originals, with its warning. */
export const UPDATE_ORIGINALS: readonly string[] = [
  '  npm run check originals -- --fix',
  "Don't run it in a clone where you are solving the labs: your work would become the skeleton.",
];

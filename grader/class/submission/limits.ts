/** How much of a class's files is read. The guide for instructors lists these numbers. */

/** The files that a program is made of, for each lab. */
export const MAX_FILES = 200;
export const MAX_FILE_BYTES = 1_000_000;
export const MAX_LAB_BYTES = 5_000_000;

/** One student's archive, which is read into memory. */
export const MAX_ARCHIVE_BYTES = 200_000_000;
/** A tar has no list, so all of it must be unpacked. */
export const MAX_TAR_BYTES = 500_000_000;
/** The files and folders of one archive, and those that are searched in one submission. */
export const MAX_ENTRIES = 200_000;
/** The archives that are opened in one submission: an archive can even contain itself. */
export const MAX_ARCHIVES = 20;
/** The folders with files of a lab in one submission. Each of them is read. */
export const MAX_LAB_FOLDERS = 50;
export const MAX_DEPTH = 32;

/** The zip of a whole class, which is read from the disk piece by piece. */
export const MAX_DOWNLOAD_BYTES = 20_000_000_000;
export const MAX_SUBMISSIONS = 20_000;

/** A roster or a file of decisions. */
export const MAX_TABLE_BYTES = 20_000_000;
export const MAX_TABLE_ROWS = 20_000;
export const MAX_TABLE_COLUMNS = 2000;
/** What is in an xlsx, unpacked. */
export const MAX_WORKBOOK_BYTES = 100_000_000;
export const MAX_WORKBOOK_CELLS = 5_000_000;

/** Limits on reading a class's files. The instructor guide lists the main ones. */

/** Limits on the source files of each submitted lab. */
export const MAX_FILES = 200;
export const MAX_FILE_BYTES = 1_000_000;
export const MAX_LAB_BYTES = 5_000_000;

/** The size limit for one student's archive, which is read into memory. */
export const MAX_ARCHIVE_BYTES = 200_000_000;
/** Bytes read or unpacked per submission. A tar is unpacked in full, but a zip only as needed. */
export const MAX_UNPACKED_BYTES = 500_000_000;
/** The per-submission limit on archive entries. Also limits how many entries are searched. */
export const MAX_ENTRIES = 200_000;
/** Opening an archive or a source file takes about as long as listing this many entries. */
export const ENTRIES_PER_ARCHIVE = 40;
/** The cost, in entries, of resolving a possible import, which has several candidate paths. */
export const ENTRIES_PER_IMPORT = 10;
/** The most archives to open per submission. An archive can even contain itself. */
export const MAX_ARCHIVES = 20;
/** The maximum number of copies of a lab in one submission. Every copy has to be read. */
export const MAX_LAB_FOLDERS = 50;
export const MAX_DEPTH = 32;

/** The size limit for a whole class's zip, which is read from disk incrementally. */
export const MAX_DOWNLOAD_BYTES = 20_000_000_000;
export const MAX_SUBMISSIONS = 20_000;
/** The budget for opening the download, as a multiple of one submission's budget. */
export const DOWNLOAD_BUDGETS = 5;
/** The base budget for a nested archive, as a multiple of one submission's budget. */
export const SHARED_BUDGETS = 10;
/** A nested archive gets one extra submission budget for each chunk of this size. */
export const BYTES_PER_SHARED_BUDGET = 1_000_000;

/** Limits on a roster or decisions file. */
export const MAX_TABLE_BYTES = 20_000_000;
export const MAX_TABLE_ROWS = 20_000;
export const MAX_TABLE_COLUMNS = 2000;
/** Limits on the uncompressed contents of an xlsx file. */
export const MAX_WORKBOOK_BYTES = 100_000_000;
export const MAX_WORKBOOK_CELLS = 5_000_000;

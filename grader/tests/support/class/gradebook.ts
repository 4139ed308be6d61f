/** A course platform's gradebook. The formats are reconstructed from public documentation. */
import { formatCsv } from '../../../class/tables/csv.ts';
import { addTo } from '../../../class/tables/people.ts';

export type Column = {
  readonly id: number;
  title: string;
  maximum: number;
  /** The cells, by login. */
  readonly cells: Record<string, string>;
};

type Table = readonly (readonly string[])[];

type Format = {
  readonly hasIds: boolean;
  readonly header: readonly string[];
  readonly identify: (login: string, index: number) => string[];
  readonly nameColumn: (column: Column) => string;
};

const nameOf = (login: string): string => login.replace(/^./, (first) => first.toUpperCase());

const FORMATS = {
  Canvas: {
    hasIds: true,
    header: ['Student', 'ID', 'SIS Login ID', 'Section'],
    identify: (login, i) => [`Li, ${nameOf(login)}`, `${4101 + i}`, login, 'DS 1'],
    nameColumn: ({ title, id }) => `${title} (${id})`,
  },
  Blackboard: {
    hasIds: true,
    header: ['Last Name', 'First Name', 'Username'],
    identify: (login) => ['Li', nameOf(login), login],
    nameColumn: ({ title, maximum, id }) => `${title} [Total Pts: ${maximum} Score] |${id}`,
  },
  Brightspace: {
    hasIds: false,
    header: ['Username', 'Last Name', 'First Name'],
    identify: (login) => [`#${login}`, 'Li', nameOf(login)],
    nameColumn: ({ title, maximum }) =>
      `${title} Points Grade <Numeric MaxPoints:${maximum} Weight:${maximum / 10}>`,
  },
  Moodle: {
    hasIds: false,
    header: ['First name', 'Last name', 'Email address'],
    identify: (login) => [nameOf(login), 'Li', `${login}@example.org`],
    nameColumn: ({ title }) => `Assignment: ${title} (Real)`,
  },
  spreadsheet: {
    hasIds: false,
    header: ['Login'],
    identify: (login) => [login],
    nameColumn: ({ title }) => title,
  },
} satisfies Record<string, Format>;

export type Platform = keyof typeof FORMATS;
export const PLATFORMS = Object.keys(FORMATS) as Platform[];

export class Gradebook {
  readonly columns: Column[] = [];
  readonly platform: Platform;
  readonly format: Format;
  readonly #logins: readonly string[];
  /** The headers that each column has had in an export, oldest first. */
  readonly #headers = new Map<Column, string[]>();

  constructor(platform: Platform, logins: readonly string[]) {
    [this.platform, this.format, this.#logins] = [platform, FORMATS[platform], logins];
  }

  add(title: string): Column {
    const column = { id: 8801 + this.columns.length, title, maximum: 100, cells: {} };
    this.columns.push(column);
    return column;
  }

  /** Returns what an instructor would pass to `--column`. */
  typeTitle({ title }: Column): string {
    return this.platform === 'Moodle' ? `Assignment: ${title}` : title;
  }

  /** @param omitted the logins that the export leaves out, as when it covers only one section */
  export(columns: readonly Column[] = this.columns, omitted: readonly string[] = []): string {
    const { header, identify, nameColumn } = this.format;
    for (const column of columns) addTo(this.#headers, column, nameColumn(column));
    const points = ['    Points Possible', '', '', '', ...columns.map(({ maximum }) => maximum)];
    const empty = this.platform === 'Moodle' ? '-' : '';
    const rows = this.#logins.map((login, i) => [
      ...identify(login, i),
      ...columns.map(({ cells }) => cells[login] ?? empty),
    ]);
    return formatCsv([
      [...header, ...columns.map(nameColumn)],
      ...(this.platform === 'Canvas' ? [points] : []),
      ...rows.filter((_, i) => !omitted.includes(this.#logins[i])),
    ]);
  }

  /** Returns the index of a column in a table, or -1 if the table leaves it out. */
  locate([header = []]: Table, column: Column): number {
    const name = this.#headers.get(column)?.findLast((one) => header.includes(one));
    return name === undefined ? -1 : header.indexOf(name);
  }

  /** Finds a student's row by their login, or by their ID on Canvas. */
  #findRow(table: Table, login: string): readonly string[] | undefined {
    const ids = [login, `${4101 + this.#logins.indexOf(login)}`];
    const isId = (cell: string): boolean => ids.includes(cell.replace(/^#|@.*/, ''));
    return table.find((row) => row.slice(0, this.format.header.length).some(isId));
  }

  /**
   * Returns a table's grade cells, by student and column. Numbers lose their trailing zeros. A row
   * or column that the table leaves out has the gradebook's cells, which an import wouldn't change.
   */
  readGrades(table: Table, columns: readonly Column[] = this.columns): string[][] {
    return this.#logins.map((login) => {
      const row = this.#findRow(table, login);
      return columns.map((column) =>
        simplifyCell(row?.[this.locate(table, column)] ?? column.cells[login]),
      );
    });
  }

  /**
   * Imports a table that was made from an export of `columns`. On Canvas, an empty cell clears the
   * grade. Elsewhere, it changes nothing.
   */
  import(table: Table, columns: readonly Column[] = this.columns): void {
    const grades = this.readGrades(table, columns);
    for (const [row, login] of this.#logins.entries())
      for (const [i, { cells }] of columns.entries()) {
        const cell = grades[row]?.[i] ?? '';
        if (cell !== '') cells[login] = Number.isNaN(Number(cell)) ? cell : Number(cell).toFixed(2);
        else if (this.platform === 'Canvas') delete cells[login];
      }
  }
}

export const simplifyCell = (cell = ''): string =>
  /^[\d.]+$/.test(cell) ? `${Number(cell)}` : cell.replace(/^-$/, '');

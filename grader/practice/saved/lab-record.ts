import { addToRecord, readRecord } from './record-file.ts';

/** A file in `.grades/` with a line `LAB KEY VALUE` for each change. A key's last line wins. */
export type LabRecord = {
  readonly read: (lab: string) => Map<string, string>;
  /**
   * Appends the entries whose values have changed.
   * @param absent the value that a key has until it is first saved
   */
  readonly save: (
    lab: string,
    entries: Iterable<readonly [key: string, value: string]>,
    absent?: string,
  ) => void;
};

/** @param linePattern matches a valid line, and captures its lab, key and value */
export function createLabRecord(fileName: string, linePattern: RegExp): LabRecord {
  const read: LabRecord['read'] = (lab) => {
    const values = new Map<string, string>();
    for (const line of readRecord(fileName, linePattern)) {
      const [, labId, key = '', value = ''] = linePattern.exec(line) ?? [];
      if (labId === lab) values.set(key, value);
    }
    return values;
  };

  const save: LabRecord['save'] = (lab, entries, absent) => {
    const saved = read(lab);
    const changed = [...entries].filter(([key, value]) => (saved.get(key) ?? absent) !== value);
    const lines = changed.map(([key, value]) => `${lab} ${key} ${value}`);
    addToRecord(fileName, lines);
  };

  return { read, save };
}

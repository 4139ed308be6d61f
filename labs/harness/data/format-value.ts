/** Formats values for `console` and assertion messages, identically on every JavaScript engine. */

/** Writes JSON-like text, including values that JSON can't represent, up to a length limit. */
class ValueWriter {
  text = '';
  readonly #limit: number;
  readonly #ancestors: object[] = [];

  constructor(limit: number) {
    this.#limit = limit;
  }

  write(value: unknown): void {
    if (typeof value === 'string') this.text += JSON.stringify(value.slice(0, this.#limit));
    else if (typeof value === 'bigint') this.text += `${value}n`;
    else if (typeof value === 'function') this.text += `[function ${value.name}]`;
    else if (typeof value !== 'object' || value === null) this.text += String(value);
    else if (this.#ancestors.includes(value)) this.text += '[circular]';
    else {
      this.#ancestors.push(value);
      this.#writeObject(value);
      this.#ancestors.pop();
    }
  }

  #writeObject(value: object): void {
    const write = (item: unknown): void => this.write(item);
    const writePair = ([key, item]: readonly [unknown, unknown]): void => {
      this.write(key);
      this.text += '=>';
      this.write(item);
    };
    if (Array.isArray(value)) this.#writeAll('[', value, write, ']');
    else if (value instanceof Set) this.#writeAll('Set{', value, write, '}');
    else if (value instanceof Map) this.#writeAll('Map{', value, writePair, '}');
    else if (value instanceof Error || value instanceof RegExp) this.text += String(value);
    else if ('toJSON' in value && typeof value.toJSON === 'function') write(value.toJSON());
    else this.#writeAll('{', Object.keys(value), (key) => this.#writeField(value, key), '}');
  }

  /** As in Node, a getter isn't called, because it could change the program's state. */
  #writeField(object: object, key: string): void {
    const field = Object.getOwnPropertyDescriptor(object, key);
    this.write(key);
    this.text += ':';
    if (field?.get) this.text += '[getter]';
    else this.write(field?.value);
  }

  #writeAll<T>(open: string, items: Iterable<T>, write: (item: T) => void, close: string): void {
    this.text += open;
    let isFirst = true;
    for (const item of items) {
      if (this.text.length > this.#limit) return;
      if (!isFirst) this.text += ',';
      isFirst = false;
      write(item);
    }
    this.text += close;
  }
}

export const cutText = (text: string, limit: number): string =>
  text.length > limit ? `${text.slice(0, limit)}… (truncated to ${limit} characters)` : text;

/** Formats a value, truncated to `limit` characters. Never throws, even if `toJSON` does. */
export function formatValue(value: unknown, limit: number): string {
  const writer = new ValueWriter(limit);
  try {
    writer.write(value);
  } catch {
    writer.text += '… (the rest cannot be read)';
  }
  return cutText(writer.text, limit);
}

import type { Plain } from '#harness';

/**
 * A compact, columnar encoding of plain data. Traces are repetitive: a message appears when it is
 * sent and again when it is delivered, and every save may contain the whole log. So each distinct
 * value is stored once, in a table of values with the same shape, and numbers are delta-encoded. An
 * array that extends an earlier one is stored as a reference plus the new items. After unpacking,
 * equal values share one object.
 */
export type PackedValues = {
  readonly texts: readonly string[];
  readonly shapes: readonly PackedShape[];
  /** The shape index of each value, in build order: children before their parents. */
  readonly order: readonly number[];
  /** The delta-encoded indexes of the top-level values. */
  readonly roots: readonly number[];
};

/** How a field is encoded. `text` is a string, and `value` is a nested object or array. */
type FieldKind = 'thousandths' | 'number' | 'text' | 'value' | 'null' | 'true' | 'false';

/** `content` is the number itself, or the index of a string or nested value. */
type PackedField = readonly [kind: FieldKind, content: number];

type Build = {
  /** An object's keys. Undefined for an array. */
  readonly keys?: readonly string[];
  /** Set if the value is an earlier array (field 0) with one item appended (field 1). */
  readonly isGrown?: true;
};
type PackedShape = Build & {
  readonly kinds: readonly FieldKind[];
  /** One column per field, with an entry for each value of this shape. */
  readonly columns: readonly (readonly number[])[];
};

type Composite = readonly Plain[] | { readonly [key: string]: Plain };
type GrowingShape = PackedShape & { readonly index: number; readonly columns: number[][] };

/** An array can reuse an earlier one that is up to this many items shorter. */
const MAX_GROWTH = 8;

/** Below this bound, scaling by 1,000 and delta-encoding don't lose precision. */
const MAX_EXACT = 2 ** 40;

/**
 * Whether a number can be stored exactly as a count of thousandths. Timestamps are whole
 * microseconds, so scaling them by 1,000 gives small, exact deltas.
 */
const hasThousandths = (value: number): boolean =>
  Math.abs(value) < MAX_EXACT && Math.round(value * 1000) / 1000 === value;

/**
 * Returns the key of the delta sequence that a field belongs to. Fields with the same name and kind
 * share a sequence across all shapes, because consecutive events have similar timestamps even if
 * their types differ.
 */
const slotOf = ({ keys }: Build, field: number, kind: FieldKind): string =>
  `${keys?.[field] ?? field} ${kind}`;

const toDifferences = (column: readonly number[]): number[] =>
  column.map((value, i) => value - (column[i - 1] ?? 0));

function fromDifferences(column: readonly number[]): Float64Array {
  const values = new Float64Array(column.length);
  let sum = 0;
  for (let i = 0; i < column.length; i++) values[i] = sum += column[i] ?? 0;
  return values;
}

class ValuePacker {
  readonly texts = new Map<string, number>();
  readonly shapes = new Map<string, GrowingShape>();
  readonly order: number[] = [];
  readonly #places = new Map<string, number>();
  readonly #lists = new Map<string, number>();
  /** The last number encoded in each slot. */
  readonly #last = new Map<string, number>();

  /** @returns the value's index in `order` */
  pack(value: Composite): number {
    const fields = Object.values(value).map((field: Plain) => this.#packField(field));
    return Array.isArray(value)
      ? this.#placeList(fields)
      : this.#place({ keys: Object.keys(value) }, fields);
  }

  #placeList(items: readonly PackedField[]): number {
    const name = items.map((item) => item.join('')).join(' ');
    const place = this.#lists.get(name) ?? this.#growList(name, items) ?? this.#place({}, items);
    this.#lists.set(name, place);
    return place;
  }

  /** Encodes an array as an extension of a prefix that is already packed, if there is one. */
  #growList(name: string, items: readonly PackedField[]): number | undefined {
    let shorter = name;
    for (let missing = 1; missing <= MAX_GROWTH && missing < items.length; missing++) {
      shorter = shorter.slice(0, shorter.lastIndexOf(' '));
      const start = this.#lists.get(shorter);
      if (start === undefined) continue;
      const grow = (list: number, item: PackedField): number =>
        this.#place({ isGrown: true }, [['value', list], item]);
      return items.slice(-missing).reduce(grow, start);
    }
    return undefined;
  }

  #place(build: Build, fields: readonly PackedField[]): number {
    const contents = fields.map(([, content]) => content);
    const shape = this.#findShape(
      build,
      fields.map(([kind]) => kind),
    );
    const name = `${shape.index} ${contents.join(' ')}`;
    let place = this.#places.get(name);
    if (place === undefined) {
      place = this.order.push(shape.index) - 1;
      this.#places.set(name, place);
      for (const [i, field] of fields.entries())
        shape.columns[i]?.push(this.#encode(field, slotOf(build, i, field[0]), place));
    }
    return place;
  }

  #encode([kind, content]: PackedField, slot: string, place: number): number {
    if (kind === 'value') return place - content;
    if (kind === 'number') return content;
    const difference = content - (this.#last.get(slot) ?? 0);
    this.#last.set(slot, content);
    return difference;
  }

  #packField(value: Plain): PackedField {
    if (typeof value === 'number')
      return hasThousandths(value) ? ['thousandths', Math.round(value * 1000)] : ['number', value];
    if (typeof value === 'string') return ['text', this.#packText(value)];
    if (typeof value === 'boolean') return [value ? 'true' : 'false', 0];
    return value === null ? ['null', 0] : ['value', this.pack(value as Composite)];
  }

  #packText(text: string): number {
    const place = this.texts.get(text) ?? this.texts.size;
    this.texts.set(text, place);
    return place;
  }

  #findShape(build: Build, kinds: readonly FieldKind[]): GrowingShape {
    const name = JSON.stringify([build, kinds]);
    let shape = this.shapes.get(name);
    if (!shape) {
      const columns = kinds.map((): number[] => []);
      shape = { index: this.shapes.size, ...build, kinds, columns };
      this.shapes.set(name, shape);
    }
    return shape;
  }
}

export function packValues(values: readonly Composite[]): PackedValues {
  const packer = new ValuePacker();
  const roots = values.map((value) => packer.pack(value));
  const shapes = [...packer.shapes.values()].map(({ index, ...packed }) => packed);
  return {
    texts: [...packer.texts.keys()],
    shapes,
    order: packer.order,
    roots: toDifferences(roots),
  };
}

/** The running total of a delta sequence. See `slotOf`. */
type Slot = { last: number };

/** The state for decoding one column of a shape. */
type FieldReader = {
  readonly key: string | number;
  readonly kind: FieldKind;
  readonly column: readonly number[];
  readonly slot: Slot;
  /** This field's content in the previous value of the same shape. */
  content: number;
};

/** @param place the index of the value that contains the field */
function readContent({ kind, slot }: FieldReader, written: number, place: number): number {
  if (kind === 'value') return place - written;
  if (kind === 'number') return written;
  return (slot.last += written);
}

function unpackContent(
  kind: FieldKind,
  content: number,
  texts: readonly string[],
  built: readonly Plain[],
): Plain {
  switch (kind) {
    case 'thousandths':
      return content / 1000;
    case 'number':
      return content;
    case 'text':
      return texts[content] ?? '';
    case 'value':
      return built[content] ?? null;
    default:
      return kind === 'null' ? null : kind === 'true';
  }
}

type Fields = { [key: string | number]: Plain };

function createReaders(shape: PackedShape, slots: Map<string, Slot>): FieldReader[] {
  return shape.kinds.map((kind, i) => {
    const name = slotOf(shape, i, kind);
    const slot = slots.get(name) ?? { last: 0 };
    slots.set(name, slot);
    const column = shape.columns[i] ?? [];
    return { key: shape.keys?.[i] ?? i, kind, column, slot, content: Number.NaN };
  });
}

/** The inverse of `packValues`. */
export function unpackValues({ texts, shapes, order, roots }: PackedValues): Plain[] {
  const built: Plain[] = [];
  const slots = new Map<string, Slot>();
  const tables = shapes.map((shape) => ({
    isList: !shape.keys,
    isGrown: shape.isGrown,
    readers: createReaders(shape, slots),
    // Each object starts as a copy of the previous one of its shape. Copying is faster than adding
    // fields one by one, and most fields don't change.
    before: Object.fromEntries((shape.keys ?? []).map((key): [string, Plain] => [key, null])),
    used: 0,
  }));
  for (const index of order) {
    const table = tables[index];
    if (!table) throw new Error(`there is no shape ${index}`);
    const { isList, readers } = table;
    const at = table.used++;
    const value: Fields | Plain[] = isList ? [] : { ...table.before };
    for (const reader of readers) {
      const content = readContent(reader, reader.column[at] ?? 0, built.length);
      if (content === reader.content && !isList) continue;
      reader.content = content;
      (value as Fields)[reader.key] = unpackContent(reader.kind, content, texts, built);
    }
    if (!isList) table.before = value as Fields;
    built.push(table.isGrown ? [...(value[0] as Plain[]), value[1] as Plain] : (value as Plain));
  }
  return Array.from(fromDifferences(roots), (place) => built[place] ?? null);
}

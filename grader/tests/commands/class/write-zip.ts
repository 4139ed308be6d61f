import { crc32, deflateRawSync } from 'node:zlib';

export type ZipFile = {
  readonly name: string;
  readonly text: string;
  /** The Unix file mode, such as 0o120777 for a symlink. */
  readonly mode?: number;
  /** Overrides the uncompressed size that the zip declares. */
  readonly claimedSize?: number;
};

/** Builds a zip by hand, so that tests can use ZIP64, symlinks and false sizes. */
export function writeZip(files: readonly ZipFile[], { isZip64 = false } = {}): Buffer {
  const bodies: Buffer[] = [];
  const list: Buffer[] = [];
  let at = 0;
  for (const { name, text, mode = 0o100644, claimedSize } of files) {
    const [path, content] = [Buffer.from(name), Buffer.from(text)];
    const packed = deflateRawSync(content);
    const fields = Buffer.alloc(26);
    fields.writeUInt16LE(20, 0);
    fields.writeUInt16LE(8, 4);
    fields.writeUInt32LE(crc32(content), 10);
    fields.writeUInt32LE(packed.length, 14);
    fields.writeUInt32LE(claimedSize ?? content.length, 18);
    fields.writeUInt16LE(path.length, 22);
    const listed = Buffer.alloc(14);
    listed.writeUInt32LE(mode * 2 ** 16, 6);
    listed.writeUInt32LE(at, 10);
    const body = Buffer.concat([Buffer.from('PK\u0003\u0004'), fields, path, packed]);
    // ZIP64 sets the size to 0xffffffff, and stores the real size in the extra field with ID 1.
    const extra = Buffer.from(isZip64 ? '010008000000000000000000' : '', 'hex');
    if (isZip64) {
      extra.writeUInt32LE(content.length, 4);
      fields.writeUInt32LE(0xffffffff, 18);
      fields.writeUInt16LE(extra.length, 24);
    }
    list.push(Buffer.from('PK\u0001\u0002\u0014\u0003'), fields, listed, path, extra);
    bodies.push(body);
    at += body.length;
  }
  const directory = Buffer.concat(list);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(files.length, 4);
  end.writeUInt16LE(files.length, 6);
  end.writeUInt32LE(directory.length, 8);
  end.writeUInt32LE(at, 12);
  return Buffer.concat([...bodies, directory, Buffer.from('PK\u0005\u0006'), end]);
}

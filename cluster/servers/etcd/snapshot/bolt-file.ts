// Reads and writes bbolt files. A file is a series of pages, and each bucket is a B+ tree of them.
// After its header, a page has one 16-byte element per entry, followed by the keys and values. The
// byte offsets below follow these little-endian layouts:
//
// Leaf element: 0 flags, 4 offset to the key, 8 key length, 12 value length.
// Branch element: 0 offset to the key, 4 key length, 8 child page ID.
// Meta: 0 magic, 4 version, 8 page size, 12 flags, 16 root bucket, 32 freelist page ID, 40 page
// count, 48 transaction ID, 56 checksum.
/** A bucket in a bbolt file. Its entries are sorted by key, bytewise. */
export interface Bucket {
  readonly name: string;
  readonly entries: readonly Entry[];
}

export type Entry = readonly [key: Buffer, value: Buffer];

// Every page starts with a header: `id` u64, `flags` u16, `count` u16, `overflow` u32.
const pageSize = 4096;
const pageHeaderBytes = 16;
const pageFlags = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;
const bucketLeafFlag = 1;
const maxEntriesPerPage = 100;
const magic = 0xed0cdaed;
const version = 2;

/**
 * Encodes a file in the format of bbolt, etcd's database. Upstream: bbolt's page.go, db.go (meta)
 * and bucket.go.
 */
export function writeBoltFile(buckets: readonly Bucket[]): Buffer {
  // The first three pages are two copies of the meta page and an empty freelist.
  const pages = new PageAllocator(3);
  const roots = buckets.map(
    ({ name, entries }): Entry => [Buffer.from(name), writeBucketHeader(writeTree(pages, entries))],
  );
  const root = pages.add(pageFlags.leaf, roots.length, writeLeaf(roots, bucketLeafFlag));
  const metas = [0, 1].map((id) =>
    writePage(id, pageFlags.meta, 0, writeMeta(root, pages.next, BigInt(id))),
  );
  const free = writePage(2, pageFlags.freelist, 0, Buffer.alloc(0));
  return Buffer.concat([...metas, free, ...pages.written]);
}

/** Reads the buckets of a bbolt file. Throws RangeError if it isn't one. */
export function readBoltFile(file: Buffer): Bucket[] {
  if (file.readUInt32LE(pageHeaderBytes) !== magic) throw new RangeError('not a bbolt file');
  const size = file.readUInt32LE(pageHeaderBytes + 8);
  const firstMeta = file.subarray(pageHeaderBytes);
  const secondMeta = file.subarray(size + pageHeaderBytes);
  const meta =
    firstMeta.readBigUInt64LE(48) > secondMeta.readBigUInt64LE(48) ? firstMeta : secondMeta;
  const pageAt = (id: Buffer) => file.subarray(Number(id.readBigUInt64LE()) * size);
  return readTree(pageAt(meta.subarray(16)), pageAt).map(([name, header]) => ({
    name: name.toString(),
    // A small bucket is stored inline, right after its header.
    entries: readTree(
      header.readBigUInt64LE() === 0n ? header.subarray(16) : pageAt(header),
      pageAt,
    ),
  }));
}

function readTree(page: Buffer, pageAt: (id: Buffer) => Buffer): Entry[] {
  const elements = Array.from({ length: page.readUInt16LE(10) }, (_, i) =>
    page.subarray(pageHeaderBytes + i * 16),
  );
  if (page.readUInt16LE(8) === pageFlags.branch)
    return elements.flatMap((element) => readTree(pageAt(element.subarray(8)), pageAt));
  return elements.map((element) => {
    const key = element.readUInt32LE(4);
    const value = key + element.readUInt32LE(8);
    return [
      element.subarray(key, value),
      element.subarray(value, value + element.readUInt32LE(12)),
    ];
  });
}

/** Allocates consecutive pages. An oversized page takes up several IDs. */
class PageAllocator {
  readonly written: Buffer[] = [];
  next: number;

  constructor(next: number) {
    this.next = next;
  }

  /** Appends a page and returns its ID. */
  add(flags: number, count: number, body: Buffer): number {
    const id = this.next;
    const page = writePage(id, flags, count, body);
    this.written.push(page);
    this.next += page.length / pageSize;
    return id;
  }
}

function writePage(id: number, flags: number, count: number, body: Buffer): Buffer {
  const size = Math.ceil((pageHeaderBytes + body.length) / pageSize);
  const page = Buffer.alloc(size * pageSize);
  page.writeBigUInt64LE(BigInt(id), 0);
  page.writeUInt16LE(flags, 8);
  page.writeUInt16LE(count, 10);
  page.writeUInt32LE(size - 1, 12);
  body.copy(page, pageHeaderBytes);
  return page;
}

/**
 * Writes the leaves, then levels of branches until a single root remains. Returns the root's page
 * ID.
 */
function writeTree(pages: PageAllocator, entries: readonly Entry[]): number {
  let level = splitIntoPages(entries).map((group) => ({
    first: group[0]?.[0] ?? Buffer.alloc(0),
    page: pages.add(pageFlags.leaf, group.length, writeLeaf(group)),
  }));
  while (level.length > 1)
    level = splitIntoPages(level).map((group) => ({
      first: group[0]!.first,
      page: pages.add(pageFlags.branch, group.length, writeBranch(group)),
    }));
  return level[0]!.page;
}

/** Splits items into one group per page. Always returns at least one group, even if it's empty. */
function splitIntoPages<Item>(items: readonly Item[]): (readonly Item[])[] {
  const count = Math.max(1, Math.ceil(items.length / maxEntriesPerPage));
  return Array.from({ length: count }, (_, i) =>
    items.slice(i * maxEntriesPerPage, (i + 1) * maxEntriesPerPage),
  );
}

/** Each element stores the offset from itself to its key. */
function writeLeaf(entries: readonly Entry[], flags = 0): Buffer {
  return writeElements(entries, ([key, value], offset) => {
    const element = Buffer.alloc(16);
    for (const [i, number] of [flags, offset, key.length, value.length].entries())
      element.writeUInt32LE(number, i * 4);
    return [element, key, value];
  });
}

function writeBranch(children: readonly { first: Buffer; page: number }[]): Buffer {
  return writeElements(children, ({ first, page }, offset) => {
    const element = Buffer.alloc(16);
    element.writeUInt32LE(offset, 0);
    element.writeUInt32LE(first.length, 4);
    element.writeBigUInt64LE(BigInt(page), 8);
    return [element, first];
  });
}

function writeElements<Item>(
  items: readonly Item[],
  write: (item: Item, offset: number) => readonly [element: Buffer, ...data: Buffer[]],
): Buffer {
  const [elements, data]: [Buffer[], Buffer[]] = [[], []];
  let dataBytes = 0;
  for (const [i, item] of items.entries()) {
    const [element, ...itemData] = write(item, (items.length - i) * 16 + dataBytes);
    elements.push(element);
    data.push(...itemData);
    dataBytes += itemData.reduce((sum, { length }) => sum + length, 0);
  }
  return Buffer.concat([...elements, ...data]);
}

/** Encodes a bucket header: its root page, and a sequence counter that etcd doesn't use. */
function writeBucketHeader(root: number): Buffer {
  const header = Buffer.alloc(16);
  header.writeBigUInt64LE(BigInt(root));
  return header;
}

function writeMeta(root: number, pages: number, transaction: bigint): Buffer {
  const meta = Buffer.alloc(64);
  for (const [i, number] of [magic, version, pageSize, 0].entries())
    meta.writeUInt32LE(number, i * 4);
  writeBucketHeader(root).copy(meta, 16);
  for (const [i, number] of [2n, BigInt(pages), transaction].entries())
    meta.writeBigUInt64LE(number, 32 + i * 8);
  meta.writeBigUInt64LE(hash(meta.subarray(0, 56)), 56);
  return meta;
}

/** Computes the 64-bit FNV-1a hash. */
function hash(bytes: Buffer): bigint {
  return bytes.reduce(
    (sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
}

/** A bucket of a bbolt file: its name, and keys with values, in the order of their bytes. */
export interface Bucket {
  readonly name: string;
  readonly entries: readonly Entry[];
}

export type Entry = readonly [key: Buffer, value: Buffer];

/** How a page begins: `id` u64, `flags` u16, `count` u16, `overflow` u32. */
const [pageSize, headSize] = [4096, 16];
const kinds = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;
const isBucket = 1;
const mostEntries = 100;
const [magic, version] = [0xed0cdaed, 2];

/** Writes a file of bbolt, etcd's database. Upstream: bbolt's page.go, db.go (meta) and bucket.go. */
export function writeBoltFile(buckets: readonly Bucket[]): Buffer {
  // First come two copies of the meta page, and the list of free pages, which is empty.
  const pages = new Pages(3);
  const roots = buckets.map(
    ({ name, entries }): Entry => [Buffer.from(name), bucketHead(writeTree(pages, entries))],
  );
  const root = pages.add(kinds.leaf, roots.length, writeLeaf(roots, isBucket));
  const metas = [0, 1].map((id) =>
    writePage(id, kinds.meta, 0, writeMeta(root, pages.next, BigInt(id))),
  );
  const free = writePage(2, kinds.freelist, 0, Buffer.alloc(0));
  return Buffer.concat([...metas, free, ...pages.written]);
}

/** Reads the buckets of a file of bbolt. Throws RangeError if it is none. */
export function readBoltFile(file: Buffer): Bucket[] {
  if (file.readUInt32LE(headSize) !== magic) throw new RangeError('not a bbolt file');
  const size = file.readUInt32LE(headSize + 8);
  const [one, two] = [file.subarray(headSize), file.subarray(size + headSize)];
  const meta = one.readBigUInt64LE(48) > two.readBigUInt64LE(48) ? one : two;
  const pageAt = (id: Buffer) => file.subarray(Number(id.readBigUInt64LE()) * size);
  return readTree(pageAt(meta.subarray(16)), pageAt).map(([name, head]) => ({
    name: name.toString(),
    // A small bucket has no page of its own, and follows its head.
    entries: readTree(head.readBigUInt64LE() === 0n ? head.subarray(16) : pageAt(head), pageAt),
  }));
}

function readTree(page: Buffer, pageAt: (id: Buffer) => Buffer): Entry[] {
  const elements = Array.from({ length: page.readUInt16LE(10) }, (_, i) =>
    page.subarray(headSize + i * 16),
  );
  if (page.readUInt16LE(8) === kinds.branch)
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

/** Pages, one after the other. A long one takes the numbers of several. */
class Pages {
  readonly written: Buffer[] = [];
  next: number;

  constructor(next: number) {
    this.next = next;
  }

  /** Gives its number. */
  add(flags: number, count: number, body: Buffer): number {
    const id = this.next;
    const page = writePage(id, flags, count, body);
    this.written.push(page);
    this.next += page.length / pageSize;
    return id;
  }
}

function writePage(id: number, flags: number, count: number, body: Buffer): Buffer {
  const size = Math.ceil((headSize + body.length) / pageSize);
  const page = Buffer.alloc(size * pageSize);
  page.writeBigUInt64LE(BigInt(id), 0);
  page.writeUInt16LE(flags, 8);
  page.writeUInt16LE(count, 10);
  page.writeUInt32LE(size - 1, 12);
  body.copy(page, headSize);
  return page;
}

/** Writes leaves, and above them branches until there is one. Gives the number of that page. */
function writeTree(pages: Pages, entries: readonly Entry[]): number {
  let level = groupsOf(entries).map((group) => ({
    first: group[0]?.[0] ?? Buffer.alloc(0),
    page: pages.add(kinds.leaf, group.length, writeLeaf(group)),
  }));
  while (level.length > 1)
    level = groupsOf(level).map((group) => ({
      first: group[0]!.first,
      page: pages.add(kinds.branch, group.length, writeBranch(group)),
    }));
  return level[0]!.page;
}

/** At least one, if only an empty one. */
function groupsOf<Item>(items: readonly Item[]): (readonly Item[])[] {
  const count = Math.max(1, Math.ceil(items.length / mostEntries));
  return Array.from({ length: count }, (_, i) =>
    items.slice(i * mostEntries, (i + 1) * mostEntries),
  );
}

/** Each element says how far behind itself its key begins. */
function writeLeaf(entries: readonly Entry[], flags = 0): Buffer {
  return writeElements(entries, ([key, value], distance) => {
    const element = Buffer.alloc(16);
    for (const [i, number] of [flags, distance, key.length, value.length].entries())
      element.writeUInt32LE(number, i * 4);
    return [element, key, value];
  });
}

function writeBranch(children: readonly { first: Buffer; page: number }[]): Buffer {
  return writeElements(children, ({ first, page }, distance) => {
    const element = Buffer.alloc(16);
    element.writeUInt32LE(distance, 0);
    element.writeUInt32LE(first.length, 4);
    element.writeBigUInt64LE(BigInt(page), 8);
    return [element, first];
  });
}

function writeElements<Item>(
  items: readonly Item[],
  write: (item: Item, distance: number) => readonly [element: Buffer, ...data: Buffer[]],
): Buffer {
  const [elements, data]: [Buffer[], Buffer[]] = [[], []];
  let behind = 0;
  for (const [i, item] of items.entries()) {
    const [element, ...own] = write(item, (items.length - i) * 16 + behind);
    elements.push(element);
    data.push(...own);
    behind += own.reduce((sum, { length }) => sum + length, 0);
  }
  return Buffer.concat([...elements, ...data]);
}

/** The page of its root, and a counter that etcd does not use. */
function bucketHead(root: number): Buffer {
  const head = Buffer.alloc(16);
  head.writeBigUInt64LE(BigInt(root));
  return head;
}

function writeMeta(root: number, pages: number, transaction: bigint): Buffer {
  const meta = Buffer.alloc(64);
  for (const [i, number] of [magic, version, pageSize, 0].entries())
    meta.writeUInt32LE(number, i * 4);
  bucketHead(root).copy(meta, 16);
  for (const [i, number] of [2n, BigInt(pages), transaction].entries())
    meta.writeBigUInt64LE(number, 32 + i * 8);
  meta.writeBigUInt64LE(hash(meta.subarray(0, 56)), 56);
  return meta;
}

/** FNV-1a of 64 bits. */
function hash(bytes: Buffer): bigint {
  return bytes.reduce(
    (sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
}

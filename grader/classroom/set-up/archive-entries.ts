import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import { type Entry, getFileNameLowLevel, openPromise } from 'yauzl';
import { kindOfFile } from '../intake/entry.ts';
import { decodeName, encodePath } from '../intake/file-name.ts';

/** Something in a download that is one archive. */
export interface ArchiveEntry {
  /** As it is stored, because only the roster can tell the code page. Folders are separated by `/`. */
  readonly name: Buffer;
  readonly kind: 'file' | 'folder' | 'link';
  readonly size: number;
  readonly changed: Date;
  read(): Promise<AsyncIterable<Uint8Array>>;
}

/** Whether `readEntries` can read a file of this name. */
export function isArchive(path: string): boolean {
  return ['zip', 'tar', 'tar.gz'].includes(kindOfFile(path));
}

/** The entries of a zip or tar archive. An entry can be read until the next one is taken. Throws the libraries' errors. */
export function readEntries(path: string): AsyncGenerator<ArchiveEntry> {
  return kindOfFile(path) === 'zip' ? readZipEntries(path) : readTarEntries(path);
}

async function* readZipEntries(path: string): AsyncGenerator<ArchiveEntry> {
  const options = { lazyEntries: true, autoClose: false, decodeStrings: false };
  const zip = await openPromise(encodePath(path) as unknown as string, options);
  try {
    for await (const entry of zip.eachEntry()) {
      const name = nameOf(entry);
      const isLink = ((entry.externalFileAttributes >>> 16) & 0o170000) === 0o120000;
      yield {
        name,
        kind: name.toString('latin1').endsWith('/') ? 'folder' : isLink ? 'link' : 'file',
        size: entry.uncompressedSize,
        changed: entry.getLastModDate(),
        read: () => zip.openReadStreamPromise(entry),
      };
    }
  } finally {
    if (zip.isOpen) zip.close();
  }
}

const unicodePathField = 0x7075;

function nameOf({ fileNameRaw, extraFields, generalPurposeBitFlag }: Entry): Buffer {
  const name = extraFields.some(({ id }) => id === unicodePathField)
    ? Buffer.from(getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false))
    : fileNameRaw;
  // Windows separates folders by backslashes, but in Shift JIS that byte is also half of a letter.
  if (!name.includes('\\') || !decodeName(name)[0]!.name.includes('\\')) return name;
  return Buffer.from(name.toString('latin1').replaceAll('\\', '/'), 'latin1');
}

async function* readTarEntries(path: string): AsyncGenerator<ArchiveEntry> {
  const archive = extract({ filenameEncoding: 'latin1' } as object);
  const unzip = kindOfFile(path) === 'tar.gz' ? [createGunzip()] : [];
  // An error reaches the loop below through the last stream.
  pipeline([createReadStream(encodePath(path)), ...unzip, archive], () => {});
  for await (const entry of archive) {
    const { name, type, size = 0, mtime = new Date(0) } = entry.header;
    const { pax } = entry.header as { pax?: { path?: string } };
    const isFile = type === 'file' || type === 'contiguous-file';
    yield {
      name: Buffer.from(name, pax?.path ? 'utf8' : 'latin1'),
      kind: isFile ? 'file' : type === 'directory' ? 'folder' : 'link',
      size,
      changed: mtime,
      read: async () => entry as AsyncIterable<Uint8Array>,
    };
    entry.resume();
  }
}

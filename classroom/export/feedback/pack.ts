import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { ZipFile } from 'yazl';

/** A file in an archive. */
export type Packed = readonly [name: string, content: string | Buffer];

export function packZip(files: readonly Packed[]): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of files)
    zip.addBuffer(Buffer.from(content), name, { mode: 0o100644 });
  zip.end();
  return buffer(zip.outputStream);
}

export function packTar(files: readonly Packed[]): Promise<Buffer> {
  const tar = pack();
  for (const [name, content] of files) tar.entry({ name }, content);
  tar.finalize();
  return buffer(tar);
}

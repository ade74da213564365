import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { ZipFile } from 'yazl';

export type ArchiveFile = readonly [name: string, content: string | Buffer];

export function packZip(files: readonly ArchiveFile[]): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of files)
    zip.addBuffer(Buffer.from(content), name, { mode: 0o100644 });
  zip.end();
  return buffer(zip.outputStream);
}

export function packTar(files: readonly ArchiveFile[]): Promise<Buffer> {
  const tar = pack();
  for (const [name, content] of files) tar.entry({ name }, content);
  tar.finalize();
  return buffer(tar);
}

// Builds small image archives in the layouts that real tools produce.
import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { type Header, pack } from 'tar-stream';
import { hostPlatform } from '../requirements.ts';

/** A file's contents, or the header of any entry. */
export type TarEntries = Readonly<
  Record<string, string | Buffer | (Partial<Header> & { contents?: string })>
>;

export interface TestImage {
  readonly layers: readonly Buffer[];
  readonly config?: object;
  readonly platform?: string;
}

export async function packTar(entries: TarEntries): Promise<Buffer> {
  const tar = pack();
  for (const [name, entry] of Object.entries(entries)) {
    const isFile = typeof entry === 'string' || Buffer.isBuffer(entry);
    const { contents = '', ...header } = isFile ? { contents: entry } : entry;
    tar.entry({ name, mtime: new Date(0), ...header }, contents);
  }
  tar.finalize();
  return buffer(tar as never);
}

export function digestOf(bytes: string | Buffer): string {
  return `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
}

export function formatConfig({ layers, config = {}, platform = hostPlatform }: TestImage): string {
  const [os, architecture] = platform.split('/');
  return JSON.stringify({ os, architecture, config, rootfs: { diff_ids: layers.map(digestOf) } });
}

/** Returns the files of an archive from Docker before version 25, or from Podman. */
export function toDockerFiles(image: TestImage, names: readonly string[] | null): TarEntries {
  const config = formatConfig(image);
  const configName = `${digestOf(config).slice('sha256:'.length)}.json`;
  const layers = image.layers.map((layer, index) => [`${index}/layer.tar`, layer] as const);
  const manifest = { Config: configName, RepoTags: names, Layers: layers.map(([name]) => name) };
  return {
    ...Object.fromEntries(layers),
    [configName]: config,
    'manifest.json': JSON.stringify([manifest]),
  };
}

/** Collects the blobs of an OCI archive. */
export class OciLayout {
  readonly files: Record<string, string | Buffer> = {};

  addBlob(contents: string | Buffer): { digest: string } {
    this.files[getBlobName(digestOf(contents))] = contents;
    return { digest: digestOf(contents) };
  }

  /** Adds an image with compressed layers, and returns the descriptor of its manifest. */
  addImage(image: TestImage, compress: (layer: Buffer) => Buffer = gzipSync): { digest: string } {
    const layers = image.layers.map((layer) => this.addBlob(compress(layer)));
    return this.addBlob(JSON.stringify({ config: this.addBlob(formatConfig(image)), layers }));
  }

  /** Returns the archive's files, with an index that gives each descriptor a name. */
  finish(named: Readonly<Record<string, { digest: string }>>): Record<string, string | Buffer> {
    const manifests = Object.entries(named).map(([name, descriptor]) => ({
      ...descriptor,
      annotations: { 'org.opencontainers.image.ref.name': name },
    }));
    return { ...this.files, 'index.json': JSON.stringify({ manifests }) };
  }
}

export function getBlobName(digest: string): string {
  return `blobs/${digest.replace(':', '/')}`;
}

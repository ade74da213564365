import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { createWriteStream, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { pack } from 'tar-stream';
import { hostPlatform } from '../cluster/runtime/image-store/requirements.ts';

/** Half of the bytes are in one file, like a model's weights, and half in many, like its libraries. */
const fileSizes = [1e9, ...Array.from({ length: 20_000 }, () => 50_000)];

/** Writes an archive in Docker's format, with one 2 GB layer. */
export async function writeLargeImage(archive: string): Promise<void> {
  const folder = mkdtempSync(join(dirname(archive), 'large-'));
  const digest = await writeLayer(join(folder, 'layer.tar'));
  const [os, architecture] = hostPlatform.split('/');
  const config = { os, architecture, config: {}, rootfs: { type: 'layers', diff_ids: [digest] } };
  const manifest = [{ Config: 'config.json', RepoTags: ['large:1'], Layers: ['layer.tar'] }];
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
  writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest));
  execFileSync('tar', ['-cf', archive, '-C', folder, 'layer.tar', 'config.json', 'manifest.json']);
  rmSync(folder, { recursive: true });
}

/** Returns the layer's digest. */
async function writeLayer(path: string): Promise<string> {
  const layer = pack();
  const hash = createHash('sha256');
  layer.on('data', (chunk) => hash.update(chunk as Buffer));
  const written = pipeline(layer, createWriteStream(path));
  const block = randomBytes(50_000);
  for (const [index, size] of fileSizes.entries()) {
    const blocks = Array.from({ length: size / block.length }, () => block);
    await pipeline(blocks, layer.entry({ name: `data/${index % 100}/${index}`, size }));
  }
  layer.finalize();
  await written;
  return `sha256:${hash.digest('hex')}`;
}

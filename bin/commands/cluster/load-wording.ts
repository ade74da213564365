import type { LoadedImage, LoadProgress, LoadResult } from '../../../cluster/index.ts';
import { sum } from '../../../platform/index.ts';
import { escapeControlChars, padToWidth, sliceToWidth, widthOf } from '../../../text/index.ts';
import { plural, t } from '../../../text/messages.ts';
import { clearLine, printText } from '../../terminal.ts';

/** Shows what `cluster load` is doing on stderr: one updating line, or else one line per step. */
export class LoadReporter {
  #line = '';
  #step = '';

  showWait(): void {
    this.#show(t('Waiting for another `cluster load` in this workspace to finish…'), '');
  }

  showCommand(command: readonly string[]): void {
    const step = t('Trying {command}…', { command: command.slice(0, 2).join(' ') });
    this.#show(step, '');
  }

  showOutput(line: string): void {
    this.#show(this.#step, line);
  }

  showProgress({ step, fraction }: LoadProgress): void {
    const text = step === 'read' ? t('Reading the archive…') : t('Unpacking the new layers…');
    this.#show(text, `${Math.floor(100 * fraction)}%`);
  }

  end(): void {
    if (process.stderr.isTTY) process.stderr.write(clearLine);
  }

  #show(step: string, detail: string): void {
    const { stderr } = process;
    const line = `${step} ${detail}`;
    if (stderr.isTTY && line !== this.#line) {
      stderr.write(clearLine);
      printText(sliceToWidth(escapeControlChars(line), stderr.columns - 3), stderr);
    } else if (!stderr.isTTY && step !== this.#step) printText(`${step}\n`, stderr);
    this.#line = line;
    this.#step = step;
  }
}

/** Lists each loaded image's layers, and which of them had to be unpacked. */
export function describeLoad({
  images,
  newLayers,
  repairedLayers,
  overridden,
}: LoadResult): string {
  const describeLayer = (digest: string) => {
    if (repairedLayers.includes(digest)) return t('layer::repaired');
    return newLayers.includes(digest) ? t('layer::new') : t('layer::already loaded');
  };
  const descriptions = images.map((image) => {
    const values = { names: image.names.join(', '), size: formatImageSize(image) };
    const count = image.layers.length;
    const rows = image.layers.map(({ digest, size }) => [
      `  ${shortenDigest(digest)}`,
      formatBytes(size).padStart(8),
      describeLayer(digest),
    ]);
    const heading = plural(
      'Loaded {names}: {size} in {count} layer',
      'Loaded {names}: {size} in {count} layers',
      count,
      values,
    );
    return `${heading}\n${alignColumns(rows)}`;
  });
  const advice = t('New containers with the image {name} now run it.', {
    name: images[0]!.names[0]!,
  });
  const notes = overridden.map((name) =>
    t('{name} hides every tag of the supplied image with that name, except in goals and checks.', {
      name,
    }),
  );
  return `${descriptions.join('')}${[advice, ...notes].join('\n')}\n`;
}

export function formatImageList(images: readonly LoadedImage[]): string {
  if (images.length === 0)
    return `${t('No images are loaded. To load one, give its archive or its name, as in:\n  npx course cluster load shop.tar')}\n`;
  const rows = images.flatMap((image) =>
    image.names.map((name) => [
      name,
      shortenDigest(image.digest),
      String(image.layers.length),
      formatImageSize(image),
    ]),
  );
  const header = [t('column::NAME'), t('column::DIGEST'), t('column::LAYERS'), t('column::SIZE')];
  return alignColumns([header, ...rows.sort((one, other) => one[0]!.localeCompare(other[0]!))]);
}

function alignColumns(rows: readonly (readonly string[])[]): string {
  const getWidth = (column: number) => Math.max(...rows.map((row) => widthOf(row[column]!)));
  return rows
    .map((row) => row.map((cell, column) => padToWidth(cell, getWidth(column))).join('   '))
    .map((line) => `${line.trimEnd()}\n`)
    .join('');
}

function formatImageSize({ layers }: LoadedImage): string {
  return formatBytes(sum(layers.map(({ size }) => size)));
}

/** Uses powers of 1,000, as Docker does. */
function formatBytes(bytes: number): string {
  if (bytes >= 1e9) return `${(bytes / 1e9).toFixed(1)} GB`;
  return bytes >= 1e6 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e3).toFixed(1)} kB`;
}

function shortenDigest(digest: string): string {
  return digest.slice(0, 'sha256:'.length + 12);
}

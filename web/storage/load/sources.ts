import { type UnzipFileFilter, type Unzipped, unzipSync } from 'fflate';
import { LoadError } from './load-error.ts';

/** A zip file or a folder that the learner picked. Files are only read on request. */
export interface Source {
  /** File sizes in bytes, by path. Paths use forward slashes. */
  readonly sizes: ReadonlyMap<string, number>;
  read(paths: ReadonlySet<string>): Promise<[path: string, bytes: Uint8Array][]>;
}

/** Leaves room for a workspace that was zipped along with node_modules and .git. */
const maxZipBytes = 256 * 2 ** 20;

/** Lists the files of an `<input webkitdirectory>`. */
export function listFolder(files: readonly File[]): Source {
  // A browser that can't pick folders picks plain files, which have no relative path.
  const getPath = (file: File) => file.webkitRelativePath || file.name;
  return {
    sizes: new Map(files.map((file) => [getPath(file), file.size])),
    read: (paths) =>
      Promise.all(
        files
          .filter((file) => paths.has(getPath(file)))
          .map(async (file) => [getPath(file), await readBytes(file)]),
      ),
  };
}

/** Lists the files in a zip archive. Throws LoadError if it's invalid or too large. */
export async function listZip(file: Blob): Promise<Source> {
  if (file.size > maxZipBytes) throw new LoadError('tooLarge');
  const zip = await readBytes(file);
  const sizes = new Map<string, number>();
  unzip(zip, ({ name, originalSize }) => {
    if (!/[/\\]$/.test(name)) sizes.set(toPath(name), originalSize);
    return false;
  });
  return {
    sizes,
    async read(paths) {
      const entries = Object.entries(unzip(zip, ({ name }) => paths.has(toPath(name))));
      return entries.map(([name, bytes]) => [toPath(name), bytes]);
    },
  };
}

function unzip(zip: Uint8Array, filter: UnzipFileFilter): Unzipped {
  try {
    return unzipSync(zip, { filter });
  } catch (cause) {
    throw new LoadError('notZip', { cause });
  }
}

/** Windows PowerShell writes backslashes, and `tar -a` starts each name with `./`. */
function toPath(name: string): string {
  return name.replaceAll('\\', '/').replace(/^\.\//, '');
}

async function readBytes(file: Blob): Promise<Uint8Array> {
  return new Uint8Array(await file.arrayBuffer());
}
